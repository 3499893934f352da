// Defines the log level, sampling policy and description for each type of event.
//
// `warn` and `error` are reserved for events that need an operator's attention. Closed connections
// and leader changes happen in every deploy, so they're only logged at `info`. If a fault persists,
// condition-events.ts reports it as a condition.

import { fullCodeOf } from "@quorate/contracts";
import type { NodeEvent } from "../api.ts";
import type { ElectionCompleted } from "./elections.ts";

/**
 * An event from the application that hosts the node, such as a server. `detail` is used as the
 * event's description.
 */
export type ServerEvent = {
  readonly type: "joining" | "joined" | "removed";
  readonly detail: string;
};

/** Any event that a monitor can record. */
export type MonitoredEvent = NodeEvent | ElectionCompleted | ServerEvent;

/** An event's severity. */
export type EventLevel = "debug" | "info" | "warn" | "error";

/**
 * Controls how often events of a given type are recorded:
 *
 * - `always`: every event is recorded.
 * - `once`: repeats are suppressed until the cluster changes.
 * - `minutely`: like `once`, but lets one repeat through per minute.
 */
type Sampling = "always" | "once" | "minutely";

type Kind<Event> = {
  readonly level: EventLevel;
  readonly sampling: Sampling;
  /** Formats the event. `previous` is the most recently recorded event of the same type. */
  readonly describe: (event: Event, previous?: Event) => string;
};

type ConfigurationChanged = Extract<NodeEvent, { type: "configurationChanged" }>;

const rejections = {
  olderTerm: "the candidate's term is older",
  logBehind: "the candidate's log is behind",
  alreadyVoted: "the vote went to another candidate",
  hearsLeader: "the leader still responds",
};

const vote = ({ preVote, term }: { preVote: boolean; term: number }) =>
  `${preVote ? "pre-" : ""}vote for term ${term}`;
const detail = (event: { detail: string }) => event.detail;
const coded = (event: { code: string; detail: string }, text: string) =>
  `${fullCodeOf(event)}: ${text}`;
const codedDetail = (event: { code: string; detail: string }) => coded(event, event.detail);
const list = (ids: readonly string[]) => ids.join(", ") || "none";

const kinds: {
  readonly [Type in MonitoredEvent["type"]]: Kind<MonitoredEvent & { readonly type: Type }>;
} = {
  started: {
    level: "info",
    sampling: "always",
    describe: (event) => `started in term ${event.term}; the log ends at index ${event.lastIndex}`,
  },
  // Log this as a warning, because only an operator can tell a real first start from a lost disk
  // combined with a misspelt archive prefix.
  archiveEmpty: {
    level: "warn",
    sampling: "always",
    describe: (event) => `began a new cluster, because the archive ${event.archive} is empty`,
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
    level: "info",
    sampling: "always",
    describe: (event) => `stopped leading term ${event.term}: ${event.detail}`,
  },
  transferStarted: {
    level: "info",
    sampling: "minutely",
    describe: (event) => `transfers its leadership to ${event.to}`,
  },
  transferAborted: {
    level: "info",
    sampling: "minutely",
    describe: (event) => `${event.to} did not take over the leadership in time`,
  },
  commitAdvanced: {
    level: "debug",
    sampling: "always",
    describe: (event) => `committed the log up to index ${event.commitIndex}`,
  },
  configurationChanged: { level: "info", sampling: "always", describe: describeConfiguration },
  removed: {
    level: "error",
    sampling: "always",
    describe: (event) =>
      "detail" in event
        ? event.detail
        : `was removed from the cluster at index ${event.index}. Stop it, or add it again`,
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
    level: "info",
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
    describe: (event) =>
      event.isDiskLow
        ? "the disk is full, or no file descriptor is free"
        : "the disk takes writes again",
  },
  loopStalled: {
    level: "debug",
    sampling: "minutely",
    describe: (event) => `the process did not run for ${event.stalledMs} ms`,
  },
  peerConnected: {
    level: "info",
    sampling: "always",
    describe: (event) => `connected to ${event.peer}`,
  },
  peerStopping: {
    level: "info",
    sampling: "always",
    describe: (event) => `${event.peer} is shutting down`,
  },
  peerDisconnected: {
    level: "info",
    sampling: "once",
    describe: (event) => coded(event, aboutPeer(event.peer, event.detail)),
  },
  peerUnreachable: {
    level: "info",
    sampling: "once",
    describe: (event) => coded(event, aboutPeer(event.peer, event.detail)),
  },
  peerRejected: {
    level: "warn",
    sampling: "once",
    describe: (event) => coded(event, `rejected ${event.peer} from ${event.from}: ${event.detail}`),
  },
  brokerConnected: {
    level: "info",
    sampling: "always",
    describe: (event) => `connected to the broker ${event.broker}`,
  },
  brokerDisconnected: {
    level: "warn",
    sampling: "once",
    describe: codedDetail,
  },
  brokerUnreachable: {
    level: "warn",
    sampling: "once",
    describe: codedDetail,
  },
  garbageReceived: {
    level: "info",
    sampling: "minutely",
    describe: (event) => coded(event, `discarded data from ${event.from}: ${event.detail}`),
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
  condition: { level: "warn", sampling: "always", describe: codedDetail },
  // Use the same level as `condition`. Otherwise a log that only includes warnings would show a
  // condition starting but never show it being resolved.
  conditionEnded: { level: "warn", sampling: "always", describe: describeEnd },
  incident: { level: "warn", sampling: "always", describe: codedDetail },
  failed: {
    level: "error",
    sampling: "always",
    describe: (event) => coded(event, `the node has stopped: ${event.detail}`),
  },
  joining: { level: "info", sampling: "always", describe: detail },
  joined: { level: "info", sampling: "always", describe: detail },
};

/**
 * Returns the level, sampling policy and formatter for an event. Unknown types get a default,
 * because third-party transports may emit their own events.
 */
export function kindOf(event: MonitoredEvent): Kind<MonitoredEvent> {
  const { type } = event;
  // This cast is safe because `describe` is only ever called with an event of the matching type.
  const kind = kinds[type] as Kind<MonitoredEvent> | undefined;
  if (kind === undefined) return { level: "debug", sampling: "minutely", describe: () => type };
  // Rate-limit these incidents, because when the CPU is starved, almost any work blocks the thread
  // for long enough to trigger one.
  if (type === "incident" && event.code === "QUORATE_SLOW") {
    return { ...kind, sampling: "minutely" };
  }
  return isUsualInDeploys(event) ? { ...kind, level: "info" } : kind;
}

function isUsualInDeploys(event: MonitoredEvent): boolean {
  if (event.type === "messagesDropped") return event.reason === "queueFull";
  // When an address is reused, peers keep dialling it for a while and expect to find the node that
  // had it before.
  return event.type === "peerRejected" && fullCodeOf(event) === "QUORATE_NODE_MISMATCH/peer";
}

/**
 * Describes a connection error. The peer is always named, because each transport words its errors
 * differently and may not mention it.
 */
export function aboutPeer(peer: string, error: string): string {
  return error.startsWith(`${peer} `) ? error : `cannot reach ${peer}: ${error}`;
}

/**
 * Describes a configuration change. The witness ticket is included because a change that only
 * affects the ticket would otherwise look like a duplicate log line.
 */
function describeConfiguration(
  { index, configuration }: ConfigurationChanged,
  previous?: ConfigurationChanged,
): string {
  const { voters, learners, ticket } = configuration;
  const nodes = `nodes at index ${index}: voters ${list(voters)}; learners ${list(learners)}`;
  if (ticket !== undefined) return `${nodes}; the witness has the ticket ${ticket} for a failover`;
  const dropped = previous?.configuration.ticket;
  return dropped === undefined ? nodes : `${nodes}; the witness's ticket ${dropped} has ended`;
}

function describeEnd(event: Extract<NodeEvent, { type: "conditionEnded" }>): string {
  const fact = `${fullCodeOf(event)} has ended on this node`;
  return event.detail === undefined ? fact : `${fact}: ${event.detail}`;
}

function describeVote(event: Extract<NodeEvent, { type: "voteReceived" }>): string {
  const text = `${event.from} ${event.granted ? "granted" : "rejected"} its ${vote(event)}`;
  return event.reason === undefined ? text : `${text}: ${rejections[event.reason]}`;
}

/** Summarizes an election in one line: its cause, who voted, and how long it took. */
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
  const isByWitness = asked.length > 0 && votes.every((id) => id === leaderId);
  const result = isByWitness ? "the witness let it continue alone" : `${list(votes)} voted for it`;
  const voting = `it asked ${list(asked)}; ${result}${round}`;
  const pause =
    pauseMs === undefined
      ? `it committed ${election.committedAtMs - election.startedAtMs} ms after its first request`
      : `writes paused for ${pauseMs} ms`;
  return `${leaderId} won term ${term}: ${cause}; ${voting}; ${pause}`;
}
