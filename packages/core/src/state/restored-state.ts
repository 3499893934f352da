// Validates restored state at startup, rejecting anything that a correct server couldn't have
// written. Raft's safety depends on persistent state (thesis figure 3.1), so a server with a
// corrupt store must not be allowed to vote or acknowledge entries.

import { decodeConfiguration, isConfiguration } from "../data/configuration.ts";
import { RaftOptionsError } from "../data/errors.ts";
import { RaftLog } from "./log.ts";
import { isId } from "../data/message-fields.ts";
import type { LogSummary, RestoredState } from "../data/types.ts";

/** The initial state for a server that has never run before. */
export const emptyState: RestoredState = {
  hardState: { term: 0, votedFor: undefined },
  log: { base: { index: 0, term: 0 }, lastIndex: 0, termRuns: [] },
  configurations: [],
  applied: 0,
};

/** Throws a `RaftOptionsError` with the code `QUORATE_LOG_CORRUPT` if the state is inconsistent. */
export function checkRestoredState(restored: RestoredState): void {
  checkTypes(restored);
  checkLog(restored.log);
  const log = new RaftLog(restored.log);
  checkSavedTerm(restored, log);
  checkApplied(restored, log);
  checkConfigurations(restored, log);
}

/**
 * A server always persists a new term before, or together with, the first entry from that term. If
 * the log has a higher term than the saved one, the saved term and vote must have been lost. The
 * server could then vote twice in that term and help elect two leaders.
 */
function checkSavedTerm({ hardState }: RestoredState, { lastTerm }: RaftLog): void {
  if (lastTerm <= hardState.term) return;
  throw corrupt(
    `the last log entry has term ${lastTerm}, but the saved term is only ${hardState.term}`,
  );
}

/**
 * Checks that the applied index is within the log, so that the state machine can resume from it.
 */
function checkApplied({ applied }: RestoredState, { base, lastIndex }: RaftLog): void {
  const fact = `the state machine has applied entries up to index ${applied}`;
  if (applied > lastIndex) throw corrupt(`${fact}, but the log ends at index ${lastIndex}`);
  if (applied < base.index) {
    throw corrupt(`${fact}, but the log is compacted up to index ${base.index}`);
  }
}

/**
 * Checks that every entry has exactly one term and that terms never decrease, both of which the
 * election restriction relies on.
 */
function checkLog({ base, lastIndex, termRuns }: LogSummary): void {
  if ((base.index === 0) !== (base.term === 0)) {
    throw corrupt(`the log's base is invalid (index ${base.index}, term ${base.term})`);
  }
  if (lastIndex < base.index) {
    throw corrupt(
      `the log ends at index ${lastIndex}, which is before its base index ${base.index}`,
    );
  }
  if (lastIndex > base.index && (termRuns[0]?.firstIndex ?? Infinity) > base.index + 1) {
    throw corrupt(`the term of entry ${base.index + 1} is missing`);
  }
  let previous = { firstIndex: base.index, term: base.term };
  for (const run of termRuns) {
    const { firstIndex, term } = run;
    if (firstIndex <= previous.firstIndex || firstIndex > lastIndex) {
      const range = `${previous.firstIndex + 1} to ${lastIndex}`;
      throw corrupt(
        `term ${term} starts at index ${firstIndex}, which is outside the expected range ${range}`,
      );
    }
    if (term === 0 || term < previous.term) {
      throw corrupt(
        `entry ${firstIndex} has term ${term}, which can't follow term ${previous.term}`,
      );
    }
    previous = run;
  }
}

/**
 * Checks that each configuration entry is valid and really is in the log. Otherwise this server
 * could calculate majorities from the wrong set of voters.
 */
function checkConfigurations({ configuration, configurations }: RestoredState, log: RaftLog): void {
  if (configuration !== undefined && !isConfiguration(configuration)) {
    throw corrupt("the snapshot's configuration is invalid");
  }
  let previousIndex = 0;
  for (const entry of configurations) {
    const { index, term, kind, data } = entry;
    if (index < log.firstIndex || !log.contains(entry)) {
      throw corrupt(`configuration entry ${index} from term ${term} is not in the log`);
    }
    if (index <= previousIndex) {
      throw corrupt(
        `configuration entry ${index} is out of order: it's listed after entry ${previousIndex}`,
      );
    }
    if (kind !== "configuration") {
      throw corrupt(`entry ${index} is listed as a configuration, but its kind is "${kind}"`);
    }
    if (!ArrayBuffer.isView(data) || decodeConfiguration(entry) === undefined) {
      throw corrupt(`configuration entry ${index} doesn't contain a valid configuration`);
    }
    previousIndex = index;
  }
}

/**
 * Checks types up front, because comparisons with NaN or undefined are always false and those
 * values would slip past the other checks.
 */
function checkTypes(restored: Partial<RestoredState> | null): void {
  const { hardState, log, configurations, applied } = restored ?? {};
  checkWholeNumber("hardState.term", hardState?.term);
  if (hardState?.votedFor !== undefined && !isId(hardState.votedFor)) {
    throw corrupt("hardState.votedFor is not a valid ID");
  }
  checkWholeNumber("log.base.index", log?.base?.index);
  checkWholeNumber("log.base.term", log?.base?.term);
  checkWholeNumber("log.lastIndex", log?.lastIndex);
  checkWholeNumber("applied", applied);
  checkList("log.termRuns", log?.termRuns, ["firstIndex", "term"]);
  checkList("configurations", configurations, ["index", "term"]);
}

function checkList(name: string, list: unknown, numberFields: readonly string[]): void {
  if (!Array.isArray(list)) throw corrupt(`${name} is not an array`);
  for (const [position, item] of list.entries()) {
    for (const field of numberFields) {
      checkWholeNumber(`${name}[${position}].${field}`, Reflect.get(Object(item), field));
    }
  }
}

function checkWholeNumber(name: string, value: unknown): void {
  if (Number.isSafeInteger(value) && Number(value) >= 0) return;
  throw corrupt(`${name} must be a non-negative integer, but is ${String(value)}`);
}

function corrupt(reason: string): RaftOptionsError {
  const hint =
    "pass the state exactly as it was stored. If the store really is corrupt and a majority of " +
    "the cluster is intact, move the store aside and restart with a new incarnation. Without " +
    "an intact majority, restore from a backup, which loses all writes made since the backup";
  return new RaftOptionsError("QUORATE_LOG_CORRUPT", `corrupt store: ${reason}`, hint);
}
