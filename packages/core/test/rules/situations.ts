// Fixtures and single-input helpers for the tests in this directory. By default, the server under
// test is n1 in a cluster of n1, n2 and n3, and its election timeout is 225 ms.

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

/** Returns a server that has just won an election and hasn't heard from any peer since. */
export function elected(options?: Options): LoneServer {
  const server = new LoneServer(options);
  server.elect();
  return server;
}

/** Returns a leader whose peers have all acknowledged its entire log. */
export function leading(options?: Options): LoneServer {
  const server = elected(options);
  for (const { id } of server.raft.status().peers) server.tell(acknowledgement(server, id));
  return server;
}

/** Returns a follower that has received a heartbeat from n2 in term 1. */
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

/** An empty append request from n2 in term 1, positioned at the start of the log. */
export const append = {
  type: "appendRequest",
  from: "n2",
  term: 1,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
} as const;

/**
 * Returns a peer's acknowledgement of the entries up to `index`, which defaults to the end of the
 * log.
 */
export function acknowledgement({ raft }: LoneServer, from: string, index?: number): Incoming {
  const { term, lastIndex } = raft.status();
  return { type: "appendResponse", from, term, accepted: true, matchIndex: index ?? lastIndex };
}

/**
 * Returns the rejection that a peer with an empty log would send in response to the leader's
 * current probe.
 */
export function rejectedAppend({ raft }: LoneServer, from: string): Incoming {
  const { term, peers } = raft.status();
  const prevLogIndex = (peers.find(({ id }) => id === from)?.nextIndex ?? 1) - 1;
  const hint = { hintIndex: 0, hintTerm: 0 };
  return { type: "appendResponse", from, term, accepted: false, prevLogIndex, ...hint };
}

export function configurationEntry(index: number, configuration: Configuration): Entry {
  return { index, term: 1, kind: "configuration", data: encodeConfiguration(configuration) };
}

/** Delivers a message without draining the core's output, so that the test can inspect it. */
export function step(server: LoneServer, message: Incoming): StepResult {
  return server.raft.step({ ...message, to: server.id }, server.now);
}

/** Advances the clock by `ms` in a single tick, without draining the core's output. */
export function tickAfter(server: LoneServer, ms: number): void {
  server.now += ms;
  server.raft.tick(server.now);
}

/** Drains the core's output and returns the events of the given type. */
export function takeEvents(server: LoneServer, type: RaftEvent["type"]): readonly RaftEvent[] {
  return server.ready().events.filter((event) => event.type === type);
}

export function appendsTo(peer: string, messages: readonly Message[]): readonly Message[] {
  return messages.filter(({ type, to }) => type === "appendRequest" && to === peer);
}
