// Lists a node's or message's fields for the inspector, using the names from Figure 2 of the Raft
// paper.
import type { Message } from "@quorate/core";
import type { Node } from "../../cluster/cluster.ts";
import type { Concept } from "../../story/concepts.ts";
import type { Texts } from "../texts.ts";
import type { Moment } from "./moment.ts";
import { describeEntry } from "./words.ts";

type Name = keyof Texts["fields"];
type Values = { readonly [name in Name]?: string | number | boolean | undefined };

export interface Field {
  readonly name: string;
  readonly value: string;
  readonly meaning: string;
}

/** The fields in display order. Each stays hidden until its concept has been introduced. */
const order: readonly (readonly [Name, Concept?])[] = [
  ["x"],
  ["currentTerm", "term"],
  ["term", "term"],
  ["votedFor", "RequestVote"],
  ["candidateId"],
  ["leaderId"],
  ["voteGranted"],
  ["lastLogIndex", "log"],
  ["lastLogTerm", "log"],
  ["prevLogIndex", "prevLogIndex"],
  ["prevLogTerm", "prevLogIndex"],
  ["entries"],
  ["leaderCommit", "leaderCommit"],
  ["success"],
  ["commitIndex", "commit"],
  ["lastApplied", "commit"],
  ["nextIndex", "nextIndex"],
  ["matchIndex", "nextIndex"],
  ["lastIncludedIndex"],
  ["lastIncludedTerm"],
];

export function fieldsOfNode({ disk, driver }: Node, moment: Moment): readonly Field[] {
  const status = driver?.raft.status();
  const ofPeers = (name: "nextIndex" | "matchIndex") => {
    if (status?.role !== "leader") return undefined;
    return status.peers.map((peer) => `${peer.id}:\u00a0${peer[name]}`).join(", ");
  };
  const values = {
    x: driver?.service.state.x,
    currentTerm: disk.hardState.term,
    votedFor: disk.hardState.votedFor ?? "–",
    commitIndex: status?.commitIndex,
    lastApplied: driver?.service.appliedIndex,
    nextIndex: ofPeers("nextIndex"),
    matchIndex: ofPeers("matchIndex"),
  };
  return explained(values, moment);
}

export function fieldsOfMessage(message: Message, moment: Moment): readonly Field[] {
  return explained(valuesOf(message, moment), moment);
}

/** Maps a message's fields to the Raft paper's names, most of which the core already uses. */
function valuesOf(message: Message, moment: Moment): Values {
  const { type, term, from } = message;
  if (type === "heartbeatRequest") {
    return { term, leaderId: from, entries: "[]", leaderCommit: message.commitIndex };
  }
  if (type === "appendRequest") {
    const entries = message.entries.map((entry) => describeEntry(entry, moment));
    return { ...message, leaderId: from, entries: `[${entries.join(", ")}]` };
  }
  if (type === "appendResponse") return { ...message, success: message.accepted };
  if (type === "voteRequest" || type === "preVoteRequest") return { ...message, candidateId: from };
  return "granted" in message ? { term, voteGranted: message.granted } : message;
}

function explained(values: Values, { known, texts }: Moment): readonly Field[] {
  return order
    .filter(([name]) => values[name] !== undefined)
    .filter(([, concept]) => concept === undefined || known.includes(concept))
    .map(([name]) => ({ name, value: String(values[name]), meaning: texts.fields[name] }));
}
