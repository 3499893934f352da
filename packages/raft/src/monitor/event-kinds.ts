// Defines each type of event's log level, sampling policy, bearing on a diagnosis and description.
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

/**
 * What an event means for a diagnosis. By default, warnings and errors are problems that need
 * attention, and other events are irrelevant.
 *
 * - `explains`: it isn't a warning in itself, but helps to explain a failure.
 * - `settled`: it's a warning, but either the node's status shows whether it still applies, or the
 *   cluster has already dealt with it.
 */
type Bearing = "explains" | "settled";

type Kind<Event> = {
  readonly level: EventLevel;
  readonly sampling: Sampling;
  readonly bearing?: Bearing;
  /** Formats the event. `previous` is the most recently recorded event of the same type. */
  readonly describe: (event: Event, previous?: Event) => string;
};

type ConfigurationChanged = Extract<NodeEvent, { type: "configurationChanged" }>;

const rejections = {
  olderTerm: "the candidate's term is stale",
  logBehind: "the candidate's log is behind",
  alreadyVoted: "already voted for another candidate",
  hearsLeader: "the current leader is still responding",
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
    describe: (event) => `started in term ${event.term} with last log index ${event.lastIndex}`,
  },
  // Log this as a warning, because only an operator can tell a real first start from a lost disk
  // combined with a misspelt archive prefix.
  archiveEmpty: {
    level: "warn",
    sampling: "always",
    bearing: "settled",
    describe: (event) => `bootstrapped a new cluster because archive "${event.archive}" is empty`,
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
      event.leaderId === undefined
        ? "no known leader"
        : `node "${event.leaderId}" is the leader for term ${event.term}`,
  },
  electionStarted: {
    level: "info",
    sampling: "once",
    describe: (event) => `started a ${vote(event)}`,
  },
  voteGranted: {
    level: "debug",
    sampling: "once",
    describe: (event) => `granted ${vote(event)} to node "${event.to}"`,
  },
  voteRejected: {
    level: "debug",
    sampling: "once",
    describe: (event) => `denied ${vote(event)} to node "${event.to}": ${rejections[event.reason]}`,
  },
  voteReceived: { level: "debug", sampling: "once", describe: describeVote },
  electionWon: {
    level: "debug",
    sampling: "always",
    describe: (event) =>
      `won the election for term ${event.term} with votes from ${list(event.votes)}`,
  },
  electionCompleted: { level: "info", sampling: "always", describe: describeElection },
  steppedDown: {
    level: "info",
    sampling: "always",
    bearing: "explains",
    describe: (event) => `stepped down as leader in term ${event.term}: ${event.detail}`,
  },
  resigning: {
    level: "warn",
    sampling: "minutely",
    bearing: "settled",
    describe: (event) => `giving up leadership because ${event.detail}`,
  },
  preferredVoterSkipped: {
    level: "info",
    sampling: "minutely",
    describe: (event) => `not handing over to preferred node "${event.peer}": ${event.detail}`,
  },
  transferStarted: {
    level: "info",
    sampling: "minutely",
    describe: (event) => `transferring leadership to node "${event.to}"`,
  },
  transferAborted: {
    level: "info",
    sampling: "minutely",
    describe: (event) => `leadership transfer to node "${event.to}" timed out`,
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
    bearing: "settled",
    describe: (event) =>
      "detail" in event
        ? event.detail
        : `this node was removed from the cluster at index ${event.index}; stop it or add it back`,
  },
  incarnationChanged: {
    level: "warn",
    sampling: "once",
    bearing: "settled",
    describe: (event) =>
      `peer "${event.peer}" came back with a new data directory; it can't vote until it is ` +
      "readmitted",
  },
  entriesTruncated: {
    level: "info",
    sampling: "always",
    describe: (event) =>
      `leader "${event.leaderId}" overwrote log entries ${event.fromIndex} to ${event.lastIndex}`,
  },
  appendRejected: {
    level: "debug",
    sampling: "minutely",
    describe: (event) =>
      `log doesn't match leader "${event.leaderId}" at index ${event.prevLogIndex}`,
  },
  messageIgnored: {
    level: "debug",
    sampling: "minutely",
    describe: (event) => `ignored ${event.messageType} from node "${event.from}": ${event.reason}`,
  },
  peerBehindLog: {
    level: "info",
    sampling: "once",
    describe: (event) =>
      `peer "${event.peer}" needs a snapshot because entry ${event.nextIndex} has been compacted`,
  },
  entryTooLarge: {
    level: "info",
    sampling: "minutely",
    describe: (event) =>
      `peer "${event.peer}" needs a snapshot because entry ${event.index} ` +
      `(${event.sizeBytes} bytes) is too large for the transport`,
  },
  snapshotInstalled: {
    level: "info",
    sampling: "always",
    describe: (event) => `installed snapshot at index ${event.index}`,
  },
  snapshotOutrun: {
    level: "warn",
    sampling: "minutely",
    describe: (event) =>
      `the log was compacted past index ${event.sendingIndex} while the snapshot at that index ` +
      "was still being sent",
  },
  snapshotPostponed: {
    level: "warn",
    sampling: "once",
    describe: (event) => `snapshot postponed: ${event.detail}`,
  },
  spaceChanged: {
    level: "warn",
    sampling: "always",
    bearing: "settled",
    describe: (event) =>
      event.isDiskLow
        ? "the disk is full or the process is out of file descriptors"
        : "the disk is writable again",
  },
  loopStalled: {
    level: "debug",
    sampling: "minutely",
    bearing: "explains",
    describe: (event) => `the process was stalled for ${event.stalledMs} ms`,
  },
  peerConnected: {
    level: "info",
    sampling: "always",
    describe: (event) => `connected to peer "${event.peer}"`,
  },
  peerStopping: {
    level: "info",
    sampling: "always",
    describe: (event) => `peer "${event.peer}" is shutting down`,
  },
  peerDisconnected: {
    level: "info",
    sampling: "once",
    bearing: "explains",
    describe: (event) => coded(event, aboutPeer(event.peer, event.detail)),
  },
  peerUnreachable: {
    level: "info",
    sampling: "once",
    bearing: "explains",
    describe: (event) => coded(event, aboutPeer(event.peer, event.detail)),
  },
  peerRejected: {
    level: "warn",
    sampling: "once",
    describe: (event) => {
      const subject = event.peer === undefined ? "a connection" : `peer "${event.peer}"`;
      return coded(event, `rejected ${subject} from ${event.from}: ${event.detail}`);
    },
  },
  brokerConnected: {
    level: "info",
    sampling: "always",
    describe: (event) => `connected to broker ${event.broker}`,
  },
  brokerDisconnected: {
    level: "warn",
    sampling: "once",
    bearing: "settled",
    describe: codedDetail,
  },
  brokerUnreachable: {
    level: "warn",
    sampling: "once",
    bearing: "settled",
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
      `dropped ${event.count} ${event.lane} messages to peer "${event.peer}": ${event.reason}`,
  },
  certificateLoaded: {
    level: "info",
    sampling: "always",
    describe: (event) => `the peer certificate expires at ${new Date(event.validUntilMs).toJSON()}`,
  },
  condition: { level: "warn", sampling: "always", bearing: "settled", describe: codedDetail },
  // Use the same level as `condition`. Otherwise a log that only includes warnings would show a
  // condition starting but never show it being resolved.
  conditionEnded: { level: "warn", sampling: "always", bearing: "settled", describe: describeEnd },
  incident: { level: "warn", sampling: "always", describe: codedDetail },
  failed: {
    level: "error",
    sampling: "always",
    bearing: "settled",
    describe: (event) => coded(event, `the node has stopped: ${event.detail}`),
  },
  joining: { level: "info", sampling: "always", describe: detail },
  joined: { level: "info", sampling: "always", describe: detail },
};

/** The incidents that differ from the rest, by code. */
const incidents: Readonly<Record<string, Pick<Partial<Kind<never>>, "sampling" | "bearing">>> = {
  // When the CPU is starved, almost any work blocks the thread for long enough to cause one.
  QUORATE_SLOW: { sampling: "minutely" },
  // A node that responds has finished waiting for its port and data directory.
  QUORATE_ADDRESS_IN_USE: { bearing: "settled" },
  QUORATE_DATA_LOCKED: { bearing: "settled" },
  // An upgrade isn't a fault, and a node's status counts its archive's gaps.
  QUORATE_PEER_NEWER: { bearing: "settled" },
  QUORATE_ARCHIVE_GAP: { bearing: "settled" },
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
  if (type === "incident") return { ...kind, ...incidents[event.code] };
  return isUsualInDeploys(event) ? { ...kind, level: "info" } : kind;
}

function isUsualInDeploys(event: MonitoredEvent): boolean {
  if (event.type === "messagesDropped") return event.reason === "queueFull";
  // When an address is reused, peers keep dialling it for a while and expect to find the node that
  // had it before.
  return event.type === "peerRejected" && fullCodeOf(event) === "QUORATE_NODE_MISMATCH/peer";
}

/** Describes a connection error, adding the peer's name because not every transport includes it. */
export function aboutPeer(peer: string, error: string): string {
  return `no connection to peer "${peer}": ${error}`;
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
  const nodes = `configuration at index ${index}: voters ${list(voters)}; learners ${list(learners)}`;
  if (ticket !== undefined) return `${nodes}; the witness holds failover ticket "${ticket}"`;
  const dropped = previous?.configuration.ticket;
  return dropped === undefined ? nodes : `${nodes}; witness ticket "${dropped}" was dropped`;
}

function describeEnd(event: Extract<NodeEvent, { type: "conditionEnded" }>): string {
  const fact = `${fullCodeOf(event)} resolved`;
  return event.detail === undefined ? fact : `${fact}: ${event.detail}`;
}

function describeVote(event: Extract<NodeEvent, { type: "voteReceived" }>): string {
  const text = `node "${event.from}" ${event.granted ? "granted" : "denied"} its ${vote(event)}`;
  return event.reason === undefined ? text : `${text}: ${rejections[event.reason]}`;
}

/** Summarizes an election in one line: its cause, who voted, and how long it took. */
function describeElection(election: ElectionCompleted): string {
  const { leaderId, term, reason, previousLeaderId, silentMs, rounds, asked, votes, pauseMs } =
    election;
  const cause = {
    start: `no leader was found within ${silentMs} ms of startup`,
    leaderDisconnected: `it lost its connection to leader "${previousLeaderId}"`,
    leaderSilent: `it hadn't heard from leader "${previousLeaderId}" for ${silentMs} ms`,
    steppedDown: "it had stepped down and no other leader was found",
    transfer: `node "${previousLeaderId}" transferred leadership to it`,
  }[reason];
  const round = rounds > 1 ? ` in round ${rounds}` : "";
  const isByWitness = asked.length > 0 && votes.every((id) => id === leaderId);
  const result = isByWitness
    ? "the witness allowed it to continue alone"
    : `${list(votes)} voted for it`;
  const voting = `it requested votes from ${list(asked)}; ${result}${round}`;
  const pause =
    pauseMs === undefined
      ? `its first commit came ${election.committedAtMs - election.startedAtMs} ms after the ` +
        "election began"
      : `writes were paused for ${pauseMs} ms`;
  return `node "${leaderId}" won the election for term ${term}: ${cause}; ${voting}; ${pause}`;
}
