// Converts values from the specification into the core's types.

import {
  type Configuration,
  decodeConfiguration,
  encodeConfiguration,
  type Entry,
  type MembershipChange,
  type Message,
} from "@quorate/core";
import type * as Spec from "./trace.ts";

/** The length of one tick in the specification. A new leader's wait ends within a single tick. */
export const TICK_MS = 100;
export const HEARTBEAT_MS = 50;
export const BOOTSTRAP_ENTRY: Configuration = { voters: ["a", "b", "c"], learners: [] };

export function toIncarnation(incarnation: number): string {
  return `disk ${incarnation}`;
}

function toConfiguration(configuration: Spec.Configuration): Configuration {
  const { voters, outgoing, learners, incarnations } = configuration;
  const records = [...incarnations].map(([id, disk]) => ({ id, incarnation: toIncarnation(disk) }));
  return { voters, learners, records, ...(outgoing.length > 0 && { outgoing }) };
}

/** Converts log entries, numbering them from `prevIndex + 1`. */
export function toEntries(entries: readonly Spec.Entry[], prevIndex = 0): readonly Entry[] {
  return entries.map(({ term, content }, offset): Entry => {
    const id = { index: prevIndex + offset + 1, term };
    if (content.tag === "Empty") return { ...id, kind: "empty", data: new Uint8Array() };
    if (content.tag === "Command") {
      return { ...id, kind: "command", data: toCommand(content.value) };
    }
    const data = encodeConfiguration(toConfiguration(content.value));
    return { ...id, kind: "configuration", data };
  });
}

export function toCommand(command: number): Uint8Array {
  return new TextEncoder().encode(String(command));
}

export function toChanges(change: Spec.Change, voters: readonly string[]): MembershipChange[] {
  if (change.tag === "AddLearner") return [{ type: "addLearner", id: change.value }];
  if (change.tag === "Readmit") {
    const { id, incarnation } = change.value;
    return [{ type: "readmit", id, incarnation: toIncarnation(incarnation) }];
  }
  const promoted = change.value.filter((id) => !voters.includes(id));
  const removed = voters.filter((id) => !change.value.includes(id));
  return [
    ...promoted.map((id) => ({ type: "promote", id }) as const),
    ...removed.map((id) => ({ type: "remove", id }) as const),
  ];
}

export function toMessage({ sender, receiver, term, incarnation, body }: Spec.Message): Message {
  const header = { from: sender, to: receiver, term, incarnation: toIncarnation(incarnation) };
  switch (body.tag) {
    case "PreVoteRequest": {
      const last = { lastLogIndex: body.value.index, lastLogTerm: body.value.term };
      return { type: "preVoteRequest", ...header, ...last, campaignTerm: term + 1 };
    }
    case "PreVoteResponse":
      return { type: "preVoteResponse", ...header, ...body.value };
    case "VoteRequest": {
      const last = { lastLogIndex: body.value.last.index, lastLogTerm: body.value.last.term };
      return { type: "voteRequest", ...header, ...last, isTransfer: body.value.isTransfer };
    }
    case "VoteResponse": {
      const candidateIncarnation = toIncarnation(body.value.candidateDisk);
      return { type: "voteResponse", ...header, granted: body.value.granted, candidateIncarnation };
    }
    case "AppendRequest": {
      const { prev, entries, commitIndex: leaderCommit } = body.value;
      const position = { prevLogIndex: prev.index, prevLogTerm: prev.term, leaderCommit };
      const type = "appendRequest";
      return { type, ...header, ...position, entries: toEntries(entries, prev.index) };
    }
    case "AppendAccepted":
      return { type: "appendResponse", ...header, accepted: true, matchIndex: body.value };
    case "AppendRejected": {
      const position = { prevLogIndex: body.value, hintIndex: 0, hintTerm: 0 };
      return { type: "appendResponse", ...header, accepted: false, ...position };
    }
    case "HeartbeatRequest": {
      const { round, commitIndex, pause, matchIncarnation } = body.value;
      const nextWithinMs = HEARTBEAT_MS + pause * TICK_MS;
      const disk = matchIncarnation > 0 && { matchIncarnation: toIncarnation(matchIncarnation) };
      return { type: "heartbeatRequest", ...header, round, commitIndex, nextWithinMs, ...disk };
    }
    case "HeartbeatResponse":
      return { type: "heartbeatResponse", ...header, round: body.value };
    case "ReadRequest":
      return { type: "readIndexRequest", ...header, requestId: body.value };
    case "ReadResponse": {
      const { request: requestId, index } = body.value;
      return { type: "readIndexResponse", ...header, requestId, ...(index > 0 && { index }) };
    }
    case "TimeoutNow":
      return { type: "timeoutNow", ...header };
  }
}

// Values are compared as canonical strings, which ignore ordering and these advisory fields.

const FITNESS = ["slowWriteMs", "lagMs", "unfitReason", "sendingBytes"];
const ADVICE = new Set(["reason", "backoffMs", "hintIndex", "hintTerm", ...FITNESS]);

export function describeMessage(message: Message): string {
  const entries = message.type === "appendRequest" && message.entries.map(describeEntry);
  const { type, from, to, ...fields } = { ...message, ...(entries && { entries }) };
  const details = Object.entries(fields).filter(([name]) => !ADVICE.has(name));
  const described = details.map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return `${type} ${from}→${to} ${described.toSorted().join(" ")}`;
}

export function describeEntry(entry: Entry): string {
  const configuration = entry.kind === "configuration" ? decodeConfiguration(entry) : undefined;
  const content =
    configuration === undefined
      ? new TextDecoder().decode(entry.data)
      : describeConfiguration(configuration);
  return `${entry.index}@${entry.term} ${entry.kind} ${content}`;
}

export function describeConfiguration(configuration: Configuration): string {
  const { voters, outgoing = [], learners, records = [] } = configuration;
  const disks = records.flatMap(({ id, incarnation }) =>
    incarnation === undefined ? [] : [`${id}: ${incarnation}`],
  );
  const lists = Object.entries<readonly string[]>({ voters, outgoing, learners, disks });
  return lists.map(([name, items]) => `${name} [${items.toSorted().join(", ")}]`).join(" ");
}
