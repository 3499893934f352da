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
    () => `log ends in term ${server.log.lastTerm}, term is ${server.term}`,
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
      `the configuration of index ${index} is in use, ` +
      `the last one in the log is ${last ?? "older"}`,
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
    () => `a majority has stored entry ${stored}, committed up to ${server.commitIndex}`,
  );
}

function checkOrderOfIndexes(server: Server): void {
  const { commitIndex, lastApplied, applyingIndex, log, durability } = server;
  assert(
    log.base.index <= lastApplied,
    () => `compacted up to ${log.base.index}, applied up to ${lastApplied}`,
  );
  assert(
    lastApplied <= applyingIndex,
    () => `applied up to ${lastApplied}, handed over up to ${applyingIndex}`,
  );
  assert(
    applyingIndex <= commitIndex,
    () => `handed over up to ${applyingIndex}, committed up to ${commitIndex}`,
  );
  assert(
    commitIndex <= log.lastIndex,
    () => `committed up to ${commitIndex}, log ends at ${log.lastIndex}`,
  );
  const { durableIndex } = durability;
  assert(
    durableIndex <= log.lastIndex,
    () => `durable up to ${durableIndex}, log ends at ${log.lastIndex}`,
  );
}

function checkRole({ id, role, votedFor, log }: Server): void {
  if (role.name === "follower" || role.name === "preCandidate") return;
  assert(votedFor === id, () => `${role.name} ${id} has voted for ${votedFor}`);
  if (role.name !== "leader") return;
  for (const [peer, { matchIndex, nextIndex }] of role.peers) {
    assert(
      matchIndex < nextIndex,
      () => `${peer}: matchIndex ${matchIndex}, nextIndex ${nextIndex}`,
    );
    assert(
      matchIndex <= log.lastIndex,
      () => `${peer}: matchIndex ${matchIndex}, log ends at ${log.lastIndex}`,
    );
  }
}

/** Asserts that the transition from `before` to `after` is one that Raft allows. */
export function checkStep(before: Observation, after: Observation, log: RaftLog): void {
  const { term, votedFor, leaderId, commitIndex } = after;
  assert(before.term <= term, () => `term fell from ${before.term} to ${term}`);
  if (before.term === term && before.votedFor !== undefined) {
    assert(before.votedFor === votedFor, () => `vote of term ${term} moved to ${votedFor}`);
  }
  if (before.term === term && before.leaderId !== undefined && leaderId !== undefined) {
    assert(
      before.leaderId === leaderId,
      () => `${before.leaderId} and ${leaderId} lead term ${term}`,
    );
  }
  assert(
    before.commitIndex <= commitIndex,
    () => `commit index fell from ${before.commitIndex} to ${commitIndex}`,
  );
  assert(
    before.lastApplied <= after.lastApplied,
    () => `applied index fell to ${after.lastApplied}`,
  );
  // State Machine Safety depends on committed entries never changing.
  if (before.commitIndex >= log.base.index) {
    const commitTerm = log.termAt(before.commitIndex);
    assert(
      commitTerm === before.commitTerm,
      () => `committed entry ${before.commitIndex} changed its term to ${commitTerm}`,
    );
  }
  // Leader Append-Only: a leader never removes entries from its own log (thesis figure 3.2).
  if (before.role === "leader" && after.role === "leader" && before.term === term) {
    assert(
      before.lastIndex <= after.lastIndex,
      () => `leader removed entries from ${after.lastIndex + 1}`,
    );
  }
}
