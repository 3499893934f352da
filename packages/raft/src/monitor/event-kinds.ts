// The level, the sampling and the description of every type of event.

import { fullCodeOf } from "@quorate/contracts";
import type { NodeEvent } from "../api.ts";
import type { ElectionCompleted } from "./elections.ts";

/** An event of the program around a node, such as a server. `detail` is its description. */
export type ServerEvent = {
  readonly type: "joining" | "joined" | "removed";
  readonly detail: string;
};

/** Every event that a monitor records. */
export type MonitoredEvent = NodeEvent | ElectionCompleted | ServerEvent;

/** How much attention an event needs. */
export type EventLevel = "debug" | "info" | "warn" | "error";

/**
 * Which events of a type are recorded:
 *
 * - `always`: every event.
 * - `once`: no repetition until the cluster changes.
 * - `minutely`: like `once`, but a repetition is recorded after a minute.
 */
type Sampling = "always" | "once" | "minutely";

type Kind<Event> = {
  readonly level: EventLevel;
  readonly sampling: Sampling;
  readonly describe: (event: Event) => string;
};

const rejections = {
  olderTerm: "the candidate's term is older",
  logBehind: "the candidate's log is behind",
  alreadyVoted: "the vote went to another candidate",
  hearsLeader: "the leader still responds",
};

const vote = ({ preVote, term }: { preVote: boolean; term: number }) =>
  `${preVote ? "pre-" : ""}vote for term ${term}`;
const detail = (event: { detail: string }) => event.detail;
const coded = (event: { code: string; detail: string }) => `${event.detail} (${fullCodeOf(event)})`;
const list = (ids: readonly string[]) => ids.join(", ") || "none";

const kinds: {
  readonly [Type in MonitoredEvent["type"]]: Kind<MonitoredEvent & { readonly type: Type }>;
} = {
  started: {
    level: "info",
    sampling: "always",
    describe: (event) => `started in term ${event.term}; the log ends at index ${event.lastIndex}`,
  },
  roleChanged: {
    level: "debug",
    sampling: "once",
    describe: (event) => `became ${event.role} in term ${event.term}`,
  },
  termChanged: {
    level: "debug",
    sampling: "once",
    describe: (event) => `entered term ${event.term}`,
  },
  leaderChanged: {
    level: "info",
    sampling: "once",
    describe: (event) =>
      event.leaderId === undefined ? "has no leader" : `${event.leaderId} leads term ${event.term}`,
  },
  electionStarted: {
    level: "info",
    sampling: "once",
    describe: (event) => `started a ${vote(event)}`,
  },
  voteGranted: {
    level: "debug",
    sampling: "once",
    describe: (event) => `granted ${event.to} its ${vote(event)}`,
  },
  voteRejected: {
    level: "debug",
    sampling: "once",
    describe: (event) => `rejected ${event.to} its ${vote(event)}: ${rejections[event.reason]}`,
  },
  voteReceived: { level: "debug", sampling: "once", describe: describeVote },
  electionWon: {
    level: "debug",
    sampling: "always",
    describe: (event) => `won term ${event.term} with the votes of ${list(event.votes)}`,
  },
  electionCompleted: { level: "info", sampling: "always", describe: describeElection },
  steppedDown: {
    level: "warn",
    sampling: "always",
    describe: (event) => `stopped leading term ${event.term}: ${event.detail}`,
  },
  transferStarted: {
    level: "info",
    sampling: "minutely",
    describe: (event) => `transfers its leadership to ${event.to}`,
  },
  transferAborted: {
    level: "warn",
    sampling: "minutely",
    describe: (event) => `${event.to} did not take over the leadership in time`,
  },
  commitAdvanced: {
    level: "debug",
    sampling: "always",
    describe: (event) => `committed the log up to index ${event.commitIndex}`,
  },
  configurationChanged: {
    level: "info",
    sampling: "always",
    describe: ({ index, configuration: { voters, learners } }) =>
      `nodes at index ${index}: voters ${list(voters)}; learners ${list(learners)}`,
  },
  removed: {
    level: "error",
    sampling: "always",
    describe: (event) =>
      "detail" in event ? event.detail : `was removed from the cluster at index ${event.index}`,
  },
  incarnationChanged: {
    level: "warn",
    sampling: "once",
    describe: (event) => `${event.peer} has another disk and does not count until it is readmitted`,
  },
  entriesTruncated: {
    level: "info",
    sampling: "always",
    describe: (event) =>
      `${event.leaderId} replaced the entries ${event.fromIndex} to ${event.lastIndex}`,
  },
  appendRejected: {
    level: "debug",
    sampling: "minutely",
    describe: (event) =>
      `the log differs from that of ${event.leaderId} at index ${event.prevLogIndex}`,
  },
  messageIgnored: {
    level: "debug",
    sampling: "minutely",
    describe: (event) => `ignored a ${event.messageType} from ${event.from}: ${event.reason}`,
  },
  peerBehindLog: {
    level: "warn",
    sampling: "once",
    describe: (event) =>
      `${event.peer} needs a snapshot: the log no longer has entry ${event.nextIndex}`,
  },
  snapshotInstalled: {
    level: "info",
    sampling: "always",
    describe: (event) => `installed a snapshot that ends at index ${event.index}`,
  },
  snapshotOutrun: {
    level: "warn",
    sampling: "minutely",
    describe: (event) => `the log was shortened before snapshot ${event.sendingIndex} was sent`,
  },
  snapshotPostponed: {
    level: "warn",
    sampling: "once",
    describe: (event) => `postponed a snapshot: ${event.detail}`,
  },
  spaceChanged: {
    level: "warn",
    sampling: "always",
    describe: (event) => (event.isDiskLow ? "the disk is full" : "the disk has space again"),
  },
  loopStalled: {
    level: "warn",
    sampling: "minutely",
    describe: (event) => `the process did not run for ${event.stalledMs} ms`,
  },
  peerConnected: {
    level: "info",
    sampling: "always",
    describe: (event) => `connected to ${event.peer}`,
  },
  peerDisconnected: {
    level: "warn",
    sampling: "once",
    describe: (event) => aboutPeer(event.peer, coded(event)),
  },
  peerUnreachable: {
    level: "warn",
    sampling: "once",
    describe: (event) => aboutPeer(event.peer, coded(event)),
  },
  peerRejected: {
    level: "warn",
    sampling: "once",
    describe: (event) => `rejected ${event.peer} from ${event.from}: ${coded(event)}`,
  },
  brokerConnected: {
    level: "info",
    sampling: "always",
    describe: (event) => `connected to the broker ${event.broker}`,
  },
  brokerDisconnected: {
    level: "warn",
    sampling: "once",
    describe: (event) => `lost the connection to the broker ${event.broker}: ${coded(event)}`,
  },
  brokerUnreachable: {
    level: "warn",
    sampling: "once",
    describe: (event) => `cannot reach the broker ${event.broker}: ${coded(event)}`,
  },
  garbageReceived: {
    level: "warn",
    sampling: "minutely",
    describe: (event) => `discarded data from ${event.from}: ${coded(event)}`,
  },
  messagesDropped: {
    level: "warn",
    sampling: "minutely",
    describe: (event) =>
      `dropped ${event.count} ${event.lane} messages to ${event.peer}: ${event.reason}`,
  },
  certificateLoaded: {
    level: "info",
    sampling: "always",
    describe: (event) => `the peer certificate expires ${new Date(event.validUntilMs).toJSON()}`,
  },
  condition: { level: "warn", sampling: "always", describe: coded },
  conditionEnded: {
    level: "info",
    sampling: "always",
    describe: (event) => `${event.code} has ended on this node`,
  },
  incident: { level: "warn", sampling: "always", describe: coded },
  failed: {
    level: "error",
    sampling: "always",
    describe: (event) => `the node has stopped: ${coded(event)}`,
  },
  joining: { level: "info", sampling: "always", describe: detail },
  joined: { level: "info", sampling: "always", describe: detail },
};

/** Returns the kind of an event. Transports of other authors may emit types that are not listed. */
export function kindOf({ type }: MonitoredEvent): Kind<MonitoredEvent> {
  // The cast is safe, because `describe` is only called with an event of this type.
  const kind = kinds[type] as Kind<MonitoredEvent> | undefined;
  return kind ?? { level: "debug", sampling: "minutely", describe: () => type };
}

/** Returns the error of a connection as a sentence that names the peer once. */
export function aboutPeer(peer: string, error: string): string {
  return error.startsWith(`${peer} `) ? error : `cannot reach ${peer}: ${error}`;
}

function describeVote(event: Extract<NodeEvent, { type: "voteReceived" }>): string {
  const text = `${event.from} ${event.granted ? "granted" : "rejected"} its ${vote(event)}`;
  return event.reason === undefined ? text : `${text}: ${rejections[event.reason]}`;
}

/** Explains an election in one line. */
function describeElection(election: ElectionCompleted): string {
  const { leaderId, term, reason, previousLeaderId, silentMs, rounds, asked, votes, pauseMs } =
    election;
  const cause = {
    start: `it found no leader for ${silentMs} ms after its start`,
    leaderDisconnected: `its connection to ${previousLeaderId} closed`,
    leaderSilent: `it received nothing from ${previousLeaderId} for ${silentMs} ms`,
    steppedDown: "it had stepped down and found no other leader",
    transfer: `${previousLeaderId} transferred the leadership`,
  }[reason];
  const round = rounds > 1 ? ` in round ${rounds}` : "";
  const voting = `it asked ${list(asked)}; ${list(votes)} voted for it${round}`;
  const pause =
    pauseMs === undefined
      ? `it committed ${election.committedAtMs - election.startedAtMs} ms after its first request`
      : `writes paused for ${pauseMs} ms`;
  return `${leaderId} won term ${term}: ${cause}; ${voting}; ${pause}`;
}
