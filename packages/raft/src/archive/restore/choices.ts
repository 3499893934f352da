// The errors of a restore. A restore never guesses: each error lists the ranges that it can reach.

import { type ErrorReason, fullCodeOf, isQuorateError, QuorateError } from "@quorate/contracts";
import { type Period, periodsOf } from "../format/periods.ts";
import type { History } from "./contents.ts";

/** A state that an archive can restore. */
export type ArchivePoint = {
  /** The last entry that the state includes. */
  readonly index: number;
  /** The time by which that entry was committed, in ms since 1970 on a leader's clock. */
  readonly timeMs: number;
};

/** Every index from `from` to `to`, both inclusive, can be restored. */
export type ArchivePeriod = {
  readonly clusterId: string;
  readonly from: ArchivePoint;
  readonly to: ArchivePoint;
};

type Reason = ErrorReason<"QUORATE_NOT_RESTORABLE">;

export function describePeriod({ first, last }: Period): ArchivePeriod {
  return {
    clusterId: first.clusterId,
    from: { index: first.firstIndex, timeMs: first.firstMs },
    to: { index: last.index, timeMs: last.lastMs },
  };
}

/** Returns the periods, as far as they belong to one history. */
export function choicesOf({ objects, periods, fork }: History): ArchivePeriod[] {
  if (fork === undefined) return periods.map(describePeriod);
  return periodsOf(objects.filter(({ index }) => index <= fork.index)).map(describePeriod);
}

export function notRestorable(
  reason: Reason,
  problem: string,
  choices: readonly ArchivePeriod[],
): QuorateError {
  const lines = choices.map((choice) => `\n  ${describeChoice(choice)}`);
  const message = lines.length === 0 ? problem : `${problem}. The choices are:${lines.join("")}`;
  return new QuorateError({
    code: "QUORATE_NOT_RESTORABLE",
    reason,
    message,
    details: { choices },
  });
}

/** Returns the problems that the keys alone reveal. */
export function problemsOf(history: History): string[] {
  const { clusterId, periods } = history;
  const problems = [describeFork(history), ...periods.map(describeLoss)];
  if (periods.length === 0) problems.push(`the first object of cluster ${clusterId} is missing`);
  return problems.filter((problem) => problem !== undefined);
}

export function describeFork({ clusterId, fork }: History): string | undefined {
  if (fork === undefined) return undefined;
  return (
    `cluster ${clusterId} has two histories after index ${fork.index}: ` +
    `the objects that end in ${fork.writers.join(" contradict those that end in ")}`
  );
}

export function describeLoss({ last, stranded }: Period): string | undefined {
  if (stranded === undefined) return undefined;
  const range = `${last.index + 1} to ${stranded.firstIndex - 1}`;
  return `the entries ${range} of cluster ${last.clusterId} are missing: an object was lost`;
}

/** Returns true for the error of an object that is missing or corrupted. */
export function isDamage(error: unknown): error is QuorateError {
  const codes = ["QUORATE_ARCHIVE_FAILED/missing", "QUORATE_ARCHIVE_FAILED/corrupt"];
  return isQuorateError(error) && codes.includes(fullCodeOf(error));
}

/** Adds the ranges that remain without a damaged object to its error. Other errors stay. */
export function withChoices(error: unknown, history: History): unknown {
  if (!isDamage(error)) return error;
  const objects = history.objects.filter(({ key }) => key !== error.details["key"]);
  const choices = choicesOf({ ...history, objects, periods: periodsOf(objects) });
  return notRestorable("damaged", error.message, choices);
}

export function formatTime(timeMs: number): string {
  return new Date(timeMs).toJSON();
}

function describeChoice({ clusterId, from, to }: ArchivePeriod): string {
  const points = from.index === to.index ? [to] : [from, to];
  const range = points.map(({ index, timeMs }) => `index ${index} (${formatTime(timeMs)})`);
  return `cluster ${clusterId}: ${range.join(" to ")}`;
}
