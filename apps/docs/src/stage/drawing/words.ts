// Generates labels for messages, calls and log entries, using only the terms that have been
// introduced so far.
import type { Entry, Message } from "@quorate/core";
import type { Request, Result } from "../../cluster/call.ts";
import { kindOf } from "../../cluster/packet.ts";
import { commandOf, formatCommand } from "../../cluster/state-machine.ts";
import type { Moment } from "./moment.ts";

export function titleOf(message: Message, { known, texts }: Moment): string {
  const kind = kindOf(message);
  return kind === "append" && !known.includes("AppendEntries") ? texts.copy : texts.packets[kind];
}

/** Returns the detail lines for a message's label, most important first. */
export function detailsOf(message: Message, moment: Moment): readonly string[] {
  const { cluster, known, texts } = moment;
  if ("reason" in message && message.reason !== undefined) {
    return [`(${texts.rejections[message.reason]})`, texts.ownTerm(message.term)];
  }
  if (message.type === "heartbeatRequest") {
    const commit = known.includes("leaderCommit") ? [`leaderCommit ${message.commitIndex}`] : [];
    return [texts.heartbeat, ...commit];
  }
  if (message.type === "appendRequest") {
    const { entries, prevLogIndex, prevLogTerm } = message;
    const [first = texts.probe, ...more] = entries.map((entry) => describeEntry(entry, moment));
    const content = more.length === 0 ? first : `${first}, …`;
    if (!known.includes("prevLogIndex")) return [content];
    return [content, `prevLogIndex ${prevLogIndex}`, `prevLogTerm ${prevLogTerm}`];
  }
  if (message.type === "voteRequest" && known.includes("log")) {
    const { term, lastLogIndex, lastLogTerm } = message;
    return [texts.term(term), `lastLogIndex ${lastLogIndex}`, `lastLogTerm ${lastLogTerm}`];
  }
  if (message.type === "preVoteRequest") return [texts.askedTerm(message.campaignTerm)];
  if (message.type === "appendResponse" && !message.accepted) {
    // As in the Raft paper, a rejected append doesn't include a reason. The only way to tell a
    // stale leader from a log mismatch is to compare terms.
    const isOldTerm = message.term > cluster.node(message.to).disk.hardState.term;
    if (isOldTerm) return [`(${texts.rejections.olderTerm})`, texts.ownTerm(message.term)];
    return [texts.noMatchAt(message.prevLogIndex)];
  }
  const showsTerm = ["vote request", "vote"].includes(kindOf(message));
  return showsTerm ? [texts.term(message.term)] : [];
}

export function describeEntry(entry: Entry, { texts }: Moment): string {
  const command = commandOf(entry);
  return command === undefined ? texts.empty : formatCommand(command);
}

export function describeRequest(request: Request, { known, texts }: Moment): string {
  if (request.kind === "write") return texts.write(formatCommand(request));
  if (request.kind === "read" && !known.includes("strong read")) return texts.plainRead;
  return texts[request.kind];
}

export function describeResult(result: Result, { texts }: Moment): string {
  if (result.kind === "ok") return texts.ok(result.x);
  if (result.kind === "redirected") return texts.redirected(result.leaderId);
  return texts.results[result.kind];
}

/** Returns the display width of `text`, counting each Chinese character as two columns. */
export function columnsOf(text: string): number {
  return text.length + (text.match(/[\u2e80-\uffef]/g)?.length ?? 0);
}
