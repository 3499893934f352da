// Situations and single inputs for the tests of this folder. Unless a test says otherwise, the
// server is n1 of n1, n2 and n3, and its election timeout is 225 ms.

import {
  type Configuration,
  encodeConfiguration,
  type Entry,
  type Message,
  type RaftEvent,
  type StepResult,
} from "../../src/index.ts";
import { LoneServer } from "../support/lone-server.ts";

type Options = ConstructorParameters<typeof LoneServer>[0];
type Incoming = Parameters<LoneServer["tell"]>[0];

export const threeVoters: Configuration = { voters: ["n1", "n2", "n3"], learners: [] };

/** Returns a server that has just won an election. No peer has responded since. */
export function elected(options?: Options): LoneServer {
  const server = new LoneServer(options);
  server.elect();
  return server;
}

/** Returns a leader whose peers all have its whole log. */
export function leading(options?: Options): LoneServer {
  const server = elected(options);
  for (const { id } of server.raft.status().peers) server.tell(acknowledgement(server, id));
  return server;
}

/** Returns a server that has received a heartbeat of n2 in term 1. */
export function following(options?: Options): LoneServer {
  const server = new LoneServer(options);
  server.tell(heartbeat);
  return server;
}

export const heartbeat = {
  type: "heartbeatRequest",
  from: "n2",
  term: 1,
  commitIndex: 0,
  round: 1,
} as const;

/** An append of n2 in term 1, at the start of the log. */
export const append = {
  type: "appendRequest",
  from: "n2",
  term: 1,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
} as const;

/** Returns a peer's acknowledgement, by default of the whole log. */
export function acknowledgement({ raft }: LoneServer, from: string, index?: number): Incoming {
  const { term, lastIndex } = raft.status();
  return { type: "appendResponse", from, term, accepted: true, matchIndex: index ?? lastIndex };
}

/** Returns the response of a peer with an empty log to the present probe. */
export function rejectedAppend({ raft }: LoneServer, from: string): Incoming {
  const { term, peers } = raft.status();
  const prevLogIndex = (peers.find(({ id }) => id === from)?.nextIndex ?? 1) - 1;
  const hint = { hintIndex: 0, hintTerm: 0 };
  return { type: "appendResponse", from, term, accepted: false, prevLogIndex, ...hint };
}

export function configurationEntry(index: number, configuration: Configuration): Entry {
  return { index, term: 1, kind: "configuration", data: encodeConfiguration(configuration) };
}

/** Delivers a message, and leaves all outputs in the core. */
export function step(server: LoneServer, message: Incoming): StepResult {
  return server.raft.step({ ...message, to: server.id }, server.now);
}

/** Moves the time forward in one jump, and leaves all outputs in the core. */
export function tickAfter(server: LoneServer, ms: number): void {
  server.now += ms;
  server.raft.tick(server.now);
}

/** Takes the outputs, and returns the events of one type. */
export function takeEvents(server: LoneServer, type: RaftEvent["type"]): readonly RaftEvent[] {
  return server.ready().events.filter((event) => event.type === type);
}

export function appendsTo(peer: string, messages: readonly Message[]): readonly Message[] {
  return messages.filter(({ type, to }) => type === "appendRequest" && to === peer);
}
