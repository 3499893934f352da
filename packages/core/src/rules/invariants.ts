// Checks the invariants that hold for a single server's state and state transitions. Invariants
// that involve several servers (Election Safety, Log Matching and Leader Completeness) are checked
// by the simulator instead.

import { storedByMajority } from "./commit.ts";
import { assert } from "../data/errors.ts";
import type { RaftLog } from "../state/log.ts";
import type { Leader } from "../state/roles.ts";
import type { Server } from "../state/server.ts";
import type { Role } from "../data/types.ts";

/** The subset of a server's state that's compared before and after each input. */
type Observation = Pick<
  Server,
  "term" | "votedFor" | "leaderId" | "commitIndex" | "lastApplied"
> & {
  readonly role: Role;
  readonly commitTerm: number | undefined;
  readonly lastIndex: number;
};

/** Captures the current values for {@link checkStep} to compare. */
export function observe(server: Server): Observation {
  const { term, votedFor, leaderId, commitIndex, lastApplied, role, log } = server;
  return {
    term,
    votedFor,
    leaderId,
    commitIndex,
    lastApplied,
    role: role.name,
    commitTerm: log.termAt(commitIndex),
    lastIndex: log.lastIndex,
  };
}

/** Asserts that the server's current state is internally consistent. */
export function checkState(server: Server): void {
  checkOrderOfIndexes(server);
  assert(
    server.log.lastTerm <= server.term,
    () =>
      `the last log entry has term ${server.log.lastTerm}, which is higher than the current ` +
      `term ${server.term}`,
  );
  checkRole(server);
  checkConfiguration(server);
  if (server.role.name === "leader") checkCommit(server, server.role);
}

/**
 * Asserts that the current configuration is the last one in the log. Only cached entries need to be
 * examined, because the rest were checked before they were evicted.
 */
function checkConfiguration({ configurations, log }: Server): void {
  const { index } = configurations.current;
  const last = log.cached.findLast(({ kind }) => kind === "configuration")?.index;
  const isLast = last === undefined ? index <= log.lastIndex - log.cached.length : index === last;
  assert(
    isLast,
    () =>
      `the current configuration is from index ${index}, but the last one in the log is ` +
      `at ${last ?? "an index that is no longer cached"}`,
  );
}

/**
 * Asserts that the leader has committed everything it can, unless it's waiting for a read lease.
 */
function checkCommit(server: Server, leader: Leader): void {
  const isDelayed = leader.leases.deadline !== Number.POSITIVE_INFINITY;
  if (isDelayed) return;
  const stored = storedByMajority(server, leader);
  const isDue = stored > server.commitIndex && stored >= leader.termStartIndex;
  assert(
    !isDue,
    () =>
      `entry ${stored} is durable on a majority, but the commit index is ` +
      `only ${server.commitIndex}`,
  );
}

function checkOrderOfIndexes(server: Server): void {
  const { commitIndex, lastApplied, applyingIndex, log, durability } = server;
  assert(
    log.base.index <= lastApplied,
    () =>
      `the log is compacted up to index ${log.base.index}, but only applied up to ` +
      `index ${lastApplied}`,
  );
  assert(
    lastApplied <= applyingIndex,
    () =>
      `the applied index is ${lastApplied}, but the driver was only given entries up to ` +
      `index ${applyingIndex}`,
  );
  assert(
    applyingIndex <= commitIndex,
    () =>
      `the driver was given entries to apply up to index ${applyingIndex}, but the commit ` +
      `index is only ${commitIndex}`,
  );
  assert(
    commitIndex <= log.lastIndex,
    () => `the commit index is ${commitIndex}, but the log ends at index ${log.lastIndex}`,
  );
  const { durableIndex } = durability;
  assert(
    durableIndex <= log.lastIndex,
    () => `the durable index is ${durableIndex}, but the log ends at index ${log.lastIndex}`,
  );
}

function checkRole({ id, role, votedFor, log }: Server): void {
  if (role.name === "follower" || role.name === "preCandidate") return;
  assert(votedFor === id, () => `${role.name} "${id}" voted for "${votedFor}" instead of itself`);
  if (role.name !== "leader") return;
  for (const [peer, { matchIndex, nextIndex }] of role.peers) {
    assert(
      matchIndex < nextIndex,
      () =>
        `peer "${peer}" has matchIndex ${matchIndex}, which is not below its ` +
        `nextIndex ${nextIndex}`,
    );
    assert(
      matchIndex <= log.lastIndex,
      () =>
        `peer "${peer}" has matchIndex ${matchIndex}, but the log ends at index ${log.lastIndex}`,
    );
  }
}

/** Asserts that the transition from `before` to `after` is one that Raft allows. */
export function checkStep(before: Observation, after: Observation, log: RaftLog): void {
  const { term, votedFor, leaderId, commitIndex } = after;
  assert(before.term <= term, () => `the term decreased from ${before.term} to ${term}`);
  if (before.term === term && before.votedFor !== undefined) {
    assert(
      before.votedFor === votedFor,
      () => `the vote in term ${term} changed to "${votedFor}" after it was cast`,
    );
  }
  if (before.term === term && before.leaderId !== undefined && leaderId !== undefined) {
    assert(
      before.leaderId === leaderId,
      () => `term ${term} has two leaders, "${before.leaderId}" and "${leaderId}"`,
    );
  }
  assert(
    before.commitIndex <= commitIndex,
    () => `the commit index decreased from ${before.commitIndex} to ${commitIndex}`,
  );
  assert(
    before.lastApplied <= after.lastApplied,
    () => `the applied index decreased to ${after.lastApplied}`,
  );
  // State Machine Safety depends on committed entries never changing.
  if (before.commitIndex >= log.base.index) {
    const commitTerm = log.termAt(before.commitIndex);
    assert(
      commitTerm === before.commitTerm,
      () => `the term of committed entry ${before.commitIndex} changed to ${commitTerm}`,
    );
  }
  // Leader Append-Only: a leader never removes entries from its own log (thesis figure 3.2).
  if (before.role === "leader" && after.role === "leader" && before.term === term) {
    assert(
      before.lastIndex <= after.lastIndex,
      () => `the leader removed entries from its own log, starting at index ${after.lastIndex + 1}`,
    );
  }
}
