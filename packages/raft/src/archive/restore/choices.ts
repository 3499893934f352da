// Builds the errors for a failed restore. Rather than guess what the user wants, a restore fails
// with a list of the ranges that can be restored.

import {
  type Archive,
  type ErrorReason,
  fullCodeOf,
  isQuorateError,
  QuorateError,
} from "@quorate/contracts";
import type { Divergence } from "../format/diverged-histories.ts";
import type { Period } from "../format/periods.ts";
import { type Filter, type Outline, outlineOf, type Scope } from "./contents.ts";

/** A point in a cluster's history that can be restored from the archive. */
export type ArchivePoint = {
  /** The index of the last entry included in the restored state. */
  readonly index: number;
  /**
   * The time by which the entry was committed according to a leader's clock, in milliseconds since
   * the Unix epoch.
   */
  readonly timeMs: number;
};

/** A range in which every index can be restored, from `from` to `to` inclusive. */
export type ArchivePeriod = {
  readonly clusterId: string;
  readonly from: ArchivePoint;
  readonly to: ArchivePoint;
};

type Reason = ErrorReason<"QUORATE_NOT_RESTORABLE">;

function describePeriod({ first, last }: Period): ArchivePeriod {
  return {
    clusterId: first.clusterId,
    from: { index: first.firstIndex, timeMs: first.firstMs },
    to: { index: last.index, timeMs: last.lastMs },
  };
}

/**
 * Returns the restorable periods. If the history has diverged, they stop at the point of
 * divergence.
 */
export async function choicesOf(
  archive: Archive,
  { clusterId, periods, divergence }: Outline,
  isIncluded: Filter = () => true,
): Promise<ArchivePeriod[]> {
  if (divergence === undefined) return periods.map(describePeriod);
  const isCommon: Filter = (object) => object.index <= divergence.index && isIncluded(object);
  const common = await outlineOf(archive, clusterId, isCommon);
  return common.periods.map(describePeriod);
}

/**
 * Returns the restorable periods of every cluster in the scope. This has to list every object, so
 * it's only called after a restore has failed.
 */
export async function choicesIn(
  { archive, clusters }: Scope,
  isIncluded?: Filter,
): Promise<ArchivePeriod[]> {
  const choices: ArchivePeriod[] = [];
  for (const { clusterId } of clusters) {
    const outline = await outlineOf(archive, clusterId, isIncluded);
    choices.push(...(await choicesOf(archive, outline, isIncluded)));
  }
  return choices;
}

export function notRestorable(
  reason: Reason,
  problem: string,
  choices: readonly ArchivePeriod[],
): QuorateError {
  const lines = choices.map((choice) => `\n  ${describeChoice(choice)}`);
  const message = lines.length === 0 ? problem : `${problem}. You can restore to:${lines.join("")}`;
  return new QuorateError({
    code: "QUORATE_NOT_RESTORABLE",
    reason,
    message,
    details: { choices },
  });
}

/**
 * Returns the problems that can be detected from the keys alone, without downloading any objects.
 */
export function problemsOf({ clusterId, periods, divergence }: Outline): string[] {
  const problems = [
    divergence && describeDivergence(clusterId, divergence),
    ...periods.map(describeLoss),
  ];
  if (periods.length === 0) problems.push(describeLostStart(clusterId));
  return problems.filter((problem) => problem !== undefined);
}

export function describeLostStart(clusterId: string): string {
  return `the first object of cluster ${clusterId} is missing`;
}

export function describeDivergence(clusterId: string, divergence: Divergence): string {
  return (
    `cluster ${clusterId} has two conflicting histories after index ${divergence.index}: ` +
    "objects with keys ending in " +
    `"${divergence.writers.join('" conflict with those ending in "')}"`
  );
}

export function describeLoss({ last, afterLoss }: Period): string | undefined {
  if (afterLoss === undefined) return undefined;
  const range = `${last.index + 1} to ${afterLoss.firstIndex - 1}`;
  return `entries ${range} of cluster ${last.clusterId} are missing because an object was lost`;
}

/** Returns true if the error was caused by a missing or corrupted object. */
export function isDamage(error: unknown): error is QuorateError {
  const codes = ["QUORATE_ARCHIVE_FAILED/missing", "QUORATE_ARCHIVE_FAILED/corrupt"];
  return isQuorateError(error) && codes.includes(fullCodeOf(error));
}

/**
 * If the error was caused by a damaged object, adds the ranges that can be restored without that
 * object. Other errors are returned unchanged.
 */
export async function withChoices(error: unknown, scope: Scope): Promise<unknown> {
  if (!isDamage(error)) return error;
  const choices = await choicesIn(scope, ({ key }) => key !== error.details["key"]);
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
