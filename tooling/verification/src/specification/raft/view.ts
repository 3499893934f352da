// Defines the per-server state that's compared after every step.

import { decodeConfiguration, type Entry, type Message } from "@quorate/core";
import { isLeaderRequest } from "./leader-requests.ts";
import type * as Spec from "./trace.ts";
import {
  describeConfiguration,
  describeEntry,
  describeMessage,
  BOOTSTRAP_ENTRY,
  toEntries,
  toMessage,
} from "./translate.ts";

type StoredView = { readonly term: number; readonly votedFor: string; readonly log: string[] };

export type ServerView = StoredView & {
  readonly role: string;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly configuration: string;
  readonly disk: StoredView;
  readonly writesInProgress: number;
  readonly matchIndexes: Readonly<Record<string, number | undefined>>;
  /** The read index of each read that was confirmed in this step. */
  readonly confirmedReads: Readonly<Record<number, number>>;
  /**
   * The vote requests, ReadIndex requests and responses of any kind that were sent in this step.
   */
  readonly messages: ReadonlySet<string>;
  /** Leader requests that the specification doesn't permit. The core may send any that it does. */
  readonly forbiddenRequests: readonly string[];
  /**
   * True if the election timer would fire before the server's promise not to campaign has expired.
   * The core is free to choose any later deadline.
   */
  readonly timerBreaksPromise: boolean;
  /**
   * Should always be false. In the specification, a disk is either intact or lost completely, so
   * the core should never detect corruption.
   */
  readonly reportsCorruption: boolean;
};

export function expectedView(state: Spec.State): Record<string, ServerView> {
  const servers = [...state.world.servers.values()];
  return Object.fromEntries(servers.map((server) => [server.id, viewOf(server, state)]));
}

function viewOf(server: Spec.Server, { world, report }: Spec.State): ServerView {
  const { id, commitIndex, disk } = server;
  const log = toEntries(server.log);
  const latest = log.findLast(({ kind }) => kind === "configuration");
  const configuration = (latest && decodeConfiguration(latest)) ?? BOOTSTRAP_ENTRY;
  const members = [configuration.voters, configuration.outgoing, configuration.learners].flat();
  const peers = [...server.peers].filter(([peer]) => peer !== id && members.includes(peer));
  return {
    ...viewOfStored({ ...server, log }),
    role: server.role.tag.toLowerCase(),
    lastIndex: log.length,
    commitIndex,
    configuration: describeConfiguration(configuration),
    disk: viewOfStored({ ...disk, log: toEntries(disk.log) }),
    writesInProgress: server.writes.length,
    matchIndexes: Object.fromEntries(peers.map(([peer, { matchIndex }]) => [peer, matchIndex])),
    confirmedReads: viewOfReads(report.event[0] === id ? world.confirmed : []),
    messages: viewOfMessages(world.sent.filter(({ sender }) => sender === id).map(toMessage)),
    forbiddenRequests: [],
    timerBreaksPromise: false,
    reportsCorruption: false,
  };
}

export function viewOfStored(stored: {
  readonly term: number;
  readonly votedFor: string | undefined;
  readonly log: readonly Entry[];
}): StoredView {
  return { term: stored.term, votedFor: stored.votedFor ?? "", log: stored.log.map(describeEntry) };
}

export function viewOfReads(reads: readonly Spec.Confirmed[]): ServerView["confirmedReads"] {
  return Object.fromEntries(reads.map(({ read, index }) => [read, index]));
}

export function viewOfMessages(messages: readonly Message[]): ReadonlySet<string> {
  return new Set(messages.filter((message) => !isLeaderRequest(message)).map(describeMessage));
}
