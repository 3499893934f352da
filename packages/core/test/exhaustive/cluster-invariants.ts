// Checks the invariants that involve more than one server against a single cluster state. These are
// the properties in thesis figure 3.2, plus the lemmas used to prove them.

import { type Configuration, decodeConfiguration, type Entry } from "../../src/index.ts";
import { text } from "../support/lone-server.ts";
import { logOf, type ServerState } from "./server-states.ts";

/** The subset of a server's state that the invariants depend on. */
export type View = {
  readonly id: string;
  readonly term: number;
  readonly isLeader: boolean;
  readonly ledTerms: readonly number[];
  readonly commitIndex: number;
  /** One string per entry, so that entries can be compared by comparing their strings. */
  readonly log: readonly string[];
  readonly disk: readonly string[];
  readonly promised: readonly string[];
  readonly promisedInTerm: number;
  readonly usedConfigurations: readonly Configuration[];
  /** The configuration that the server is currently using. */
  readonly configuration: Configuration;
  /** The initial configuration, followed by every configuration in the log, each with its index. */
  readonly configurations: readonly {
    readonly index: number;
    readonly configuration: Configuration;
  }[];
};

export function viewOf(id: string, state: ServerState, initial: Configuration): View {
  const { raft, disk, promised, promisedInTerm, ledTerms, usedConfigurations } = state;
  const { term, role, commitIndex, configuration } = raft.status();
  const entries = logOf(state);
  const configurations = entries.flatMap((entry) => {
    const decoded = entry.kind === "configuration" ? decodeConfiguration(entry) : undefined;
    return decoded === undefined ? [] : [{ index: entry.index, configuration: decoded }];
  });
  return {
    id,
    term,
    isLeader: role === "leader",
    ledTerms,
    commitIndex,
    log: entries.map(wordFor),
    disk: disk.entries.map(wordFor),
    promised: promised.map(wordFor),
    promisedInTerm,
    usedConfigurations: [initial, ...usedConfigurations],
    configuration,
    configurations: [{ index: 0, configuration: initial }, ...configurations],
  };
}

/** Throws if the given servers violate any invariant. */
export function checkInvariants(views: readonly View[]): void {
  for (const view of views) {
    configurationInUse(view);
    configurationsOverlap(view);
  }
  for (const a of views) {
    committedIsDurable(a, views);
    for (const b of views) {
      if (a.id === b.id) continue;
      electionSafety(a, b);
      logMatching(a, b);
      stateMachineSafety(a, b);
      leaderCompleteness(a, b);
    }
  }
}

/** At most one leader can be elected in a given term. */
function electionSafety(a: View, b: View): void {
  const term = a.ledTerms.find((led) => b.ledTerms.includes(led));
  if (term !== undefined) {
    throw new Error(`Election Safety: ${a.id} and ${b.id} both led term ${term}`);
  }
}

/** If two logs contain the same entry, they're identical up to and including that entry. */
function logMatching(a: View, b: View): void {
  const last = a.log.findLastIndex((word, position) => word === b.log[position]);
  const differ = a.log.findIndex((word, position) => word !== b.log[position]);
  if (differ !== -1 && differ < last) {
    throw new Error(`Log Matching: ${details(a)} and ${details(b)}`);
  }
}

/** No two servers ever apply different entries at the same index. */
function stateMachineSafety(a: View, b: View): void {
  const isSame = a.promised.every((word, position) => word === (b.promised[position] ?? word));
  if (!isSame) {
    throw new Error(
      `State Machine Safety: ${a.id} applied ${a.promised.join()}, ` +
        `${b.id} applied ${b.promised.join()}`,
    );
  }
}

/**
 * Once an entry has been committed or applied in some term, it's in the log of every leader of that
 * term or a later one.
 */
function leaderCompleteness(a: View, leader: View): void {
  if (!leader.isLeader) return;
  const committed = leader.term >= a.term ? a.log.slice(0, a.commitIndex) : [];
  const promised = leader.term >= a.promisedInTerm ? a.promised : [];
  for (const words of [committed, promised]) {
    if (words.some((word, position) => leader.log[position] !== word)) {
      throw new Error(
        `Leader Completeness: ${details(leader)} leads term ${leader.term} ` +
          `without ${words.join()} of ${a.id}`,
      );
    }
  }
}

/**
 * A committed entry must be on disk on a majority of some configuration that has been in use. It
 * doesn't matter if that configuration is later lost, because its majorities overlap with those of
 * the previous configuration, so every future leader will still have the entry.
 */
function committedIsDurable(view: View, views: readonly View[]): void {
  const place = Math.max(view.commitIndex, view.promised.length) - 1;
  const word = view.commitIndex > view.promised.length ? view.log[place] : view.promised[place];
  if (word === undefined) return;
  const holders = views.filter(({ disk }) => disk[place] === word).map(({ id }) => id);
  const known = views.flatMap(({ usedConfigurations }) => usedConfigurations);
  if (known.some((configuration) => isMajority(holders, configuration))) return;
  throw new Error(
    `Committed is durable: entry ${word} at ${place + 1} of ${view.id} ` +
      `is on ${holders.join() || "no disk"}`,
  );
}

/**
 * A server always uses the latest configuration in its log, whether or not it's committed (thesis
 * 4.1).
 */
function configurationInUse({ id, configuration, configurations }: View): void {
  const [used, newest] = [configuration, configurations.at(-1)?.configuration].map((each) =>
    JSON.stringify(each),
  );
  if (used !== newest) {
    throw new Error(
      `Configuration in use: ${id} uses ${used}, but the newest in its log is ${newest}`,
    );
  }
}

/**
 * Majorities in consecutive configurations must overlap, and a leader can have at most one
 * uncommitted configuration.
 */
function configurationsOverlap({ id, isLeader, commitIndex, configurations }: View): void {
  for (const [position, { configuration }] of configurations.entries()) {
    const before = configurations[position - 1]?.configuration;
    if (before !== undefined && !doOverlap(before, configuration)) {
      throw new Error(
        `Configuration overlap: ${JSON.stringify(before)} ` +
          `and ${JSON.stringify(configuration)} at ${id}`,
      );
    }
  }
  const open = configurations.filter(({ index }) => index > commitIndex);
  if (isLeader && open.length > 1) {
    throw new Error(`One change at a time: ${JSON.stringify(open)} at leader ${id}`);
  }
}

function doOverlap(a: Configuration, b: Configuration): boolean {
  const ids = [
    ...new Set([...a.voters, ...(a.outgoing ?? []), ...b.voters, ...(b.outgoing ?? [])]),
  ];
  const sets = ids.reduce<readonly (readonly string[])[]>(
    (all, id) => [...all, ...all.map((set) => [...set, id])],
    [[]],
  );
  return sets.every(
    (set) =>
      !(
        isMajority(set, a) &&
        isMajority(
          ids.filter((id) => !set.includes(id)),
          b,
        )
      ),
  );
}

function isMajority(ids: readonly string[], { voters, outgoing = voters }: Configuration): boolean {
  return [voters, outgoing].every(
    (side) => 2 * side.filter((id) => ids.includes(id)).length > side.length,
  );
}

function wordFor(entry: Entry): string {
  return `${entry.term}${text(entry)}`;
}

function details({ id, log }: View): string {
  return `${id} [${log.join(" ")}]`;
}
