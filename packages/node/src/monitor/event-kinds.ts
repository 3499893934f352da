// The level, the sampling and the sentence of every event.

import type { NodeEvent } from "../api.ts";
import type { ElectionCompleted } from "./elections.ts";

/** An event of the program around a node. `detail` is its sentence. */
export type Notice = {
  readonly type: "joining" | "joined" | "noLeader" | "removed" | "originRefused";
  readonly detail: string;
};

/** Every event that a monitor records. */
export type MonitoredEvent = NodeEvent | ElectionCompleted | Notice;

/** How much attention an event needs. */
export type EventLevel = "debug" | "info" | "warn" | "error";

/**
 * `always`: every event. `once`: not again until the cluster changes. `minutely`: like `once`, but
 * again after a minute.
 */
type Sampling = "always" | "once" | "minutely";

type Kind<Event> = readonly [
  level: EventLevel,
  sampling: Sampling,
  describe: (event: Event) => string,
];

const refusals = {
  olderTerm: "the candidate's term is older",
  logBehind: "the candidate's log is behind",
  alreadyVoted: "the vote went to another candidate",
  hearsLeader: "the leader still responds",
};

const vote = ({ preVote, term }: { preVote: boolean; term: number }) =>
  `${preVote ? "pre-" : ""}vote for term ${term}`;
const detail = (event: { detail: string }) => event.detail;
const coded = (event: { code: string; detail: string }) => `${event.detail} (${event.code})`;
const list = (ids: readonly string[]) => ids.join(", ") || "none";

const kinds: {
  readonly [Type in MonitoredEvent["type"]]: Kind<MonitoredEvent & { readonly type: Type }>;
} = {
  started: [
    "info",
    "always",
    (e) => `started in term ${e.term}; the log ends at index ${e.lastIndex}`,
  ],
  roleChanged: ["debug", "once", (e) => `became ${e.role} in term ${e.term}`],
  termChanged: ["debug", "once", (e) => `entered term ${e.term}`],
  leaderChanged: [
    "info",
    "once",
    (e) => (e.leaderId === undefined ? "has no leader" : `${e.leaderId} leads term ${e.term}`),
  ],
  electionStarted: ["info", "once", (e) => `started a ${vote(e)}`],
  voteGranted: ["debug", "once", (e) => `granted ${e.to} its ${vote(e)}`],
  voteRefused: ["debug", "once", (e) => `refused ${e.to} its ${vote(e)}: ${refusals[e.reason]}`],
  voteReceived: [
    "debug",
    "once",
    (e) =>
      `${e.from} ${e.granted ? "granted" : "refused"} its ${vote(e)}${e.reason ? `: ${refusals[e.reason]}` : ""}`,
  ],
  electionWon: ["debug", "always", (e) => `won term ${e.term} with the votes of ${list(e.votes)}`],
  electionCompleted: ["info", "always", describeElection],
  steppedDown: ["warn", "always", (e) => `stopped leading term ${e.term}: ${e.detail}`],
  transferStarted: ["info", "minutely", (e) => `transfers its leadership to ${e.to}`],
  transferAborted: ["warn", "minutely", (e) => `${e.to} did not take over the leadership in time`],
  commitAdvanced: ["debug", "always", (e) => `committed the log up to index ${e.commitIndex}`],
  configurationChanged: [
    "info",
    "always",
    ({ index, configuration: { voters, learners } }) =>
      `members at index ${index}: voters ${list(voters)}; learners ${list(learners)}`,
  ],
  removed: [
    "error",
    "always",
    (e) => ("detail" in e ? e.detail : `was removed from the cluster at index ${e.index}`),
  ],
  incarnationChanged: [
    "warn",
    "once",
    (e) => `${e.peer} has another disk and does not count until it is readmitted`,
  ],
  entriesTruncated: [
    "info",
    "always",
    (e) => `${e.leaderId} replaced the entries ${e.fromIndex} to ${e.lastIndex}`,
  ],
  appendRefused: [
    "debug",
    "minutely",
    (e) => `the log differs from that of ${e.leaderId} at index ${e.prevLogIndex}`,
  ],
  messageIgnored: [
    "debug",
    "minutely",
    (e) => `ignored a ${e.messageType} from ${e.from}: ${e.reason}`,
  ],
  peerBehindLog: [
    "warn",
    "once",
    (e) => `${e.peer} needs a snapshot: the log no longer has entry ${e.nextIndex}`,
  ],
  snapshotInstalled: [
    "info",
    "always",
    (e) => `installed a snapshot that ends at index ${e.index}`,
  ],
  snapshotOutrun: [
    "warn",
    "minutely",
    (e) => `the log was shortened before snapshot ${e.sendingIndex} was sent`,
  ],
  snapshotPostponed: ["warn", "once", (e) => `postponed a snapshot: ${e.detail}`],
  spaceChanged: [
    "warn",
    "always",
    (e) => (e.isShort ? "the disk is full" : "the disk has space again"),
  ],
  loopStalled: ["warn", "minutely", (e) => `the process did not run for ${e.stalledMs} ms`],
  peerConnected: ["info", "always", (e) => `connected to ${e.peer}`],
  peerDisconnected: ["warn", "once", (e) => aboutPeer(e.peer, coded(e))],
  peerUnreachable: ["warn", "once", (e) => aboutPeer(e.peer, coded(e))],
  peerRefused: ["warn", "once", (e) => `refused ${e.peer} from ${e.from}: ${coded(e)}`],
  brokerConnected: ["info", "always", (e) => `connected to the broker ${e.broker}`],
  brokerDisconnected: [
    "warn",
    "once",
    (e) => `lost the connection to the broker ${e.broker}: ${coded(e)}`,
  ],
  brokerUnreachable: ["warn", "once", (e) => `cannot reach the broker ${e.broker}: ${coded(e)}`],
  garbageReceived: ["warn", "minutely", (e) => `discarded data from ${e.from}: ${coded(e)}`],
  messagesDropped: [
    "warn",
    "minutely",
    (e) => `dropped ${e.count} ${e.lane} messages to ${e.peer}: ${e.reason}`,
  ],
  certificateLoaded: [
    "info",
    "always",
    (e) => `the peer certificate expires ${new Date(e.validUntilMs).toJSON()}`,
  ],
  transportWarning: ["warn", "always", coded],
  nodeWarning: ["warn", "always", coded],
  failed: ["error", "always", (e) => `the node has stopped: ${coded(e)}`],
  joining: ["info", "always", detail],
  joined: ["info", "always", detail],
  noLeader: ["warn", "always", detail],
  originRefused: ["warn", "always", detail],
};

export function kindOf({ type }: MonitoredEvent): Kind<MonitoredEvent> {
  // The table gives each type the function for its own events. Transports of other authors may add
  // types.
  return (kinds[type] as Kind<MonitoredEvent> | undefined) ?? ["debug", "minutely", () => type];
}

/** Returns the error of a connection as a sentence that names the peer once. */
export function aboutPeer(peer: string, error: string): string {
  return error.startsWith(`${peer} `) ? error : `cannot reach ${peer}: ${error}`;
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
  const voting = `it asked ${list(asked)}; ${list(votes)} voted for it${rounds > 1 ? ` in round ${rounds}` : ""}`;
  const pause =
    reason === "start"
      ? `the first commit came after ${pauseMs} ms`
      : `writes paused for ${pauseMs} ms`;
  return `${leaderId} won term ${term}: ${cause}; ${voting}; ${pause}`;
}
