// Runs a Hrana batch, which is a list of statements that can be conditional on the success of
// earlier steps.
//
// Clients send atomic batches in the form shown below. We recognize this form and run it in a
// single round trip to the leader, rather than holding the write lock for one round trip per
// statement.
//
//   [PRAGMA foreign_keys = off]   makes the batch a migration
//   BEGIN
//   statements, COMMIT            each runs only if the previous step succeeded
//   ROLLBACK                      runs unless COMMIT succeeded
//   [more steps]

import { isDeepStrictEqual } from "node:util";
import { controlOf } from "../sessions/control.ts";
import type { AtomicMode, Session } from "../sessions/session.ts";
import { noResult, type Result, type Statement } from "../sql/statement.ts";
import type { Condition } from "./requests.ts";

export type Step = { readonly condition: Condition | undefined; readonly statement: Statement };

export type StepCompletion =
  | { readonly type: "ok"; readonly result: Result }
  | { readonly type: "error"; readonly error: unknown }
  | { readonly type: "skipped" };

/** `begin` and `commit` are indexes into the batch's steps. */
type Atomic = { readonly mode: AtomicMode; readonly begin: number; readonly commit: number };

const done: StepCompletion = { type: "ok", result: noResult };
const skipped: StepCompletion = { type: "skipped" };

export async function runBatch(
  session: Session,
  steps: readonly Step[],
): Promise<StepCompletion[]> {
  const atomic = session.isInTransaction ? undefined : findAtomic(steps);
  const completions = atomic === undefined ? [] : await runAtomic(session, steps, atomic);
  let rejection: StepCompletion | undefined;
  for (const { condition, statement } of steps.slice(completions.length)) {
    const isDue = condition === undefined || holds(condition, completions, session);
    const completion = isDue ? (rejection ?? (await runStep(session, statement))) : skipped;
    completions.push(completion);
    // Clients don't check whether disabling foreign keys succeeded, so fail the remaining steps
    // too. Running them with foreign keys still enabled could delete child rows.
    const isIgnored = completion.type === "error" && controlOf(statement.sql) === "foreignKeysOff";
    if (isIgnored) rejection = completion;
  }
  return completions;
}

async function runStep(session: Session, statement: Statement): Promise<StepCompletion> {
  try {
    return { type: "ok", result: await session.execute(statement) };
  } catch (error) {
    return { type: "error", error };
  }
}

function holds(
  condition: Condition,
  completions: readonly StepCompletion[],
  session: Session,
): boolean {
  switch (condition.type) {
    case "ok":
    case "error":
      return completions[condition.step]?.type === condition.type;
    case "not":
      return !holds(condition.cond, completions, session);
    case "and":
      return condition.conds.every((inner) => holds(inner, completions, session));
    case "or":
      return condition.conds.some((inner) => holds(inner, completions, session));
    case "is_autocommit":
      return !session.isInTransaction;
  }
}

function findAtomic(steps: readonly Step[]): Atomic | undefined {
  const controls = steps.map(({ statement }) => controlOf(statement.sql));
  const begin = controls[0] === "foreignKeysOff" ? 1 : 0;
  const commit = controls.indexOf("commit");
  if (controls[begin]?.startsWith("begin") !== true) return undefined;
  if (commit < begin || controls[commit + 1] !== "rollback") return undefined;
  // A stray `ROLLBACK` is left for the session to reject as part of an atomic batch. If we ran that
  // batch step by step, the statements after the `ROLLBACK` would autocommit.
  const hasSecondBegin = controls
    .slice(begin + 1, commit)
    .some((control) => control?.startsWith("begin"));
  const isChain = steps.slice(0, commit + 1).every(({ condition }, position) => {
    return position <= begin ? condition === undefined : followsStep(condition, position - 1);
  });
  const unlessCommitted = { type: "not", cond: { type: "ok", step: commit } };
  const ifBegun = { type: "and", conds: [{ type: "ok", step: begin }, unlessCommitted] };
  const rollsBack = [unlessCommitted, ifBegun].some((form) => {
    return isDeepStrictEqual(steps[commit + 1]?.condition, form);
  });
  if (hasSecondBegin || !isChain || !rollsBack) return undefined;
  if (controls[begin] === "beginRead") return { mode: "read", begin, commit };
  return { mode: begin === 1 ? "migration" : "write", begin, commit };
}

/**
 * Returns true if `condition` requires `step` to have succeeded. Hrana 3 clients also require the
 * transaction to still be open.
 */
function followsStep(condition: Condition | undefined, step: number): boolean {
  const isOk = { type: "ok", step };
  const isOpen = { type: "not", cond: { type: "is_autocommit" } };
  const forms = [isOk, { type: "and", conds: [isOk, isOpen] }];
  return forms.some((form) => isDeepStrictEqual(condition, form));
}

/**
 * Runs the atomic part of a batch, and returns a completion for each step up to and including
 * `ROLLBACK`.
 */
async function runAtomic(
  session: Session,
  steps: readonly Step[],
  { mode, begin, commit }: Atomic,
): Promise<StepCompletion[]> {
  const statements = steps.slice(begin + 1, commit).map(({ statement }) => statement);
  const completions: StepCompletion[] = Array.from({ length: commit + 2 }, () => done);
  try {
    // Run the pragma through the session, because it also applies to later statements on the
    // stream.
    for (const { statement } of steps.slice(0, begin)) await session.execute(statement);
    const results = await session.runAtomically(statements, mode);
    for (const [at, result] of results.entries()) {
      completions[begin + 1 + at] = { type: "ok", result };
    }
    completions[commit + 1] = skipped;
  } catch (error) {
    // The steps before the failure were rolled back, so leave their results empty.
    const { statementIndex }: { statementIndex?: number } = Object(Object(error).details);
    const failed = statementIndex === undefined ? commit : begin + 1 + statementIndex;
    completions[failed] = { type: "error", error };
    for (let later = failed + 1; later <= commit; later += 1) completions[later] = skipped;
  }
  return completions;
}
