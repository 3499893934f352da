// Formats messages, events and log entries for story traces.

import {
  decodeConfiguration,
  type Configuration,
  type Entry,
  type Message,
  type RaftEvent,
} from "../../src/index.ts";
import { text } from "./lone-server.ts";

/** Returns a one-line description of a message. */
export function describeMessage(message: Message): string {
  switch (message.type) {
    case "preVoteRequest":
      return `pre-vote request for term ${message.campaignTerm}, log ends at ${log(message)}`;
    case "preVoteResponse":
      return message.granted
        ? `pre-vote granted for term ${message.campaignTerm}`
        : `pre-vote rejected: ${message.reason ?? "?"}`;
    case "voteRequest":
      return (
        `vote request for term ${message.term}${message.isTransfer ? " (transfer)" : ""}, ` +
        `log ends at ${log(message)}`
      );
    case "voteResponse":
      return message.granted
        ? `vote granted in term ${message.term}`
        : `vote rejected: ${message.reason ?? "?"} (term ${message.term})`;
    case "appendRequest": {
      const after = `after ${message.prevLogIndex}:${message.prevLogTerm}`;
      const what =
        message.entries.length === 0
          ? `append nothing ${after}`
          : `append ${after}: ${message.entries.map(describeEntry).join(", ")}`;
      return `${what} (term ${message.term}, committed ${message.leaderCommit})`;
    }
    case "appendResponse":
      return message.accepted
        ? `appended, log matches up to ${message.matchIndex} (term ${message.term})`
        : `append rejected after ${message.prevLogIndex}, ` +
            `may match at ${message.hintIndex}:${message.hintTerm} (term ${message.term})`;
    case "heartbeatRequest":
      return (
        `heartbeat of term ${message.term}, round ${message.round}, ` +
        `committed ${message.commitIndex}`
      );
    case "heartbeatResponse":
      return `heartbeat response, term ${message.term}, round ${message.round}`;
    case "timeoutNow":
      return `start an election now (term ${message.term})`;
    case "snapshotRequest":
      return (
        `snapshot up to ${message.lastIncludedIndex}:${message.lastIncludedTerm} ` +
        `(term ${message.term})`
      );
    default:
      return describeOther(message);
  }
}

function log({
  lastLogIndex,
  lastLogTerm,
}: {
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}): string {
  return `${lastLogIndex}:${lastLogTerm}`;
}

/**
 * Describes an event as a phrase that follows the server's ID, such as "becomes leader (term 2)".
 */
export function describeEvent(event: RaftEvent): string {
  switch (event.type) {
    case "roleChanged":
      return `becomes ${event.role} (term ${event.term})`;
    case "termChanged":
      return `moves from term ${event.previousTerm} to ${event.term}`;
    case "leaderChanged":
      return event.leaderId === undefined
        ? "knows no leader"
        : `knows ${event.leaderId} as leader of term ${event.term}`;
    case "electionStarted":
      return event.preVote
        ? `requests pre-votes for term ${event.term}`
        : `starts an election for term ${event.term}`;
    case "voteGranted":
      return `${event.preVote ? "would vote" : "votes"} for ${event.to} in term ${event.term}`;
    case "voteRejected":
      return (
        `${event.preVote ? "would not vote" : "does not vote"} ` +
        `for ${event.to} in term ${event.term}: ${event.reason}`
      );
    case "voteReceived":
      return (
        `counts ${event.granted ? "a granted vote" : `a rejection (${event.reason ?? "?"})`} ` +
        `of ${event.from} for term ${event.term}`
      );
    case "electionWon":
      return `wins term ${event.term} with ${event.votes.join(", ")}`;
    case "steppedDown":
      return `steps down: ${event.reason}`;
    case "configurationChanged":
      return `uses ${describeConfiguration(event.configuration)} from ${event.index}`;
    case "removed":
      return `was removed by ${event.index}`;
    case "commitAdvanced":
      return `advances its commit index to ${event.commitIndex}`;
    case "entriesTruncated":
      return (
        `removes ${event.fromIndex} to ${event.lastIndex}, ` +
        `which conflict with ${event.leaderId}`
      );
    case "appendRejected":
      return (
        `has ${event.ownTerm === undefined ? "nothing" : `term ${event.ownTerm}`} ` +
        `at ${event.prevLogIndex}, not term ${event.prevLogTerm}`
      );
    case "transferStarted":
      return `starts to transfer leadership to ${event.to}`;
    case "transferAborted":
      return `aborts the transfer to ${event.to}`;
    case "peerBehindLog":
      return (
        `has no entry ${event.nextIndex} for ${event.peer}: ` +
        `the log begins at ${event.firstIndex}`
      );
    case "entryTooLarge":
      return `can't fit entry ${event.index} in a message to ${event.peer}`;
    case "snapshotInstalled":
      return `installs the snapshot up to ${event.index}:${event.term}`;
    case "messageIgnored":
      return `ignores ${event.messageType} of ${event.from}: ${event.reason}`;
    default:
      return describeOther(event);
  }
}

/**
 * Falls back to listing the type and fields of a message or event that has no description of its
 * own.
 */
function describeOther({ type, ...fields }: { readonly type: string }): string {
  const told = Object.entries(fields).filter(([name]) => name !== "from" && name !== "to");
  return [type, ...told.map(([name, value]) => `${name} ${JSON.stringify(value)}`)].join(" ");
}

/** Formats an entry as its index and term, followed by its contents. */
export function describeEntry(entry: Entry): string {
  const configuration = entry.kind === "configuration" ? decodeConfiguration(entry) : undefined;
  const content =
    configuration === undefined ? text(entry) : `{${describeConfiguration(configuration)}}`;
  return `${entry.index}:${entry.term} ${content}`;
}

function describeConfiguration({ voters, learners, outgoing }: Configuration): string {
  const joint = outgoing === undefined ? "" : ` with ${outgoing.join(" ")} on the way out`;
  const others = learners.length === 0 ? "" : `, learners ${learners.join(" ")}`;
  return `voters ${voters.join(" ")}${joint}${others}`;
}
