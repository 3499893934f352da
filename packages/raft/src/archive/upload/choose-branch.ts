// Decides which branch a leader uploads to (see format/branches.ts). Nodes don't store their
// branch, because a copy of their disks would have it too. Instead, each leader looks for a branch
// that matches its log, and starts a new one if there isn't any.

import { type Archive, reasonOf } from "@quorate/contracts";
import { branchesOf, markBranch, newBranchId } from "../format/branches.ts";
import type { Source } from "./source.ts";
import { diverged, emptySurvey, markDiverged, type Survey, surveyBranch } from "./survey.ts";

export type BranchParts = {
  readonly randomId: () => string;
  /** Resolves to true if no later leader had been elected by the time of the call. */
  readonly isStillLeader: (term: number) => Promise<boolean>;
};

type Choice = {
  readonly survey: Survey;
  /** True if the archive doesn't have any objects from this cluster yet. */
  readonly isNewcomer: boolean;
};

/**
 * Surveys the branch that this leader should use. Rejects with `QUORATE_ARCHIVE_FAILED/diverged` if
 * it would have to switch branches, but may have been deposed.
 */
export async function chooseBranch(
  archive: Archive,
  source: Source,
  parts: BranchParts,
): Promise<Choice> {
  const { clusterId, branchId } = source;
  const { surveys, refusal } = await surveyBranches(archive, source);
  const used = surveys.filter(({ match }) => match !== "empty");
  const matching = used.filter(({ match }) => match === "same");
  const longest = matching.toSorted((one, other) => one.endIndex - other.endIndex).at(-1);
  if (longest === undefined && refusal !== undefined) throw refusal;
  if (used.length === 0) return { survey: emptySurvey(branchId), isNewcomer: true };

  const found = longest ?? withoutProof(surveys, source);
  if (found?.branchId === branchId) return { survey: found, isNewcomer: false };
  // To a deposed leader, its successor's uploads look like another history.
  if (!(await parts.isStillLeader(source.writer.term))) throw diverged(archive, source);
  const survey = found ?? emptySurvey(newBranchId(clusterId, parts.randomId()));
  const first = surveys.find((each) => each.branchId === clusterId);
  if (first?.match === "different") await markDiverged(archive, first);
  if (found === undefined) await markBranch(archive, survey.branchId);
  return { survey, isNewcomer: false };
}

/** Returns refusals instead of throwing them, because they may only affect another history. */
export async function surveyBranches(
  archive: Archive,
  source: Source,
): Promise<{ readonly surveys: readonly Survey[]; readonly refusal: unknown }> {
  const surveys: Survey[] = [];
  let refusal: unknown;
  const branchIds = await branchesOf(archive, source.clusterId);
  for (const branchId of new Set([source.branchId, ...branchIds])) {
    try {
      surveys.push(await surveyBranch(archive, source, branchId));
    } catch (error) {
      if (reasonOf(error) !== "denied") throw error;
      refusal ??= error;
    }
  }
  return { surveys, refusal };
}

/**
 * Returns the branch to continue if none is known to match, which is normal after a long outage
 * because the log no longer reaches back to the archive's end.
 */
function withoutProof(surveys: readonly Survey[], source: Source): Survey | undefined {
  const [only, ...others] = surveys.filter(({ match }) => match !== "empty");
  if (others.length === 0 && only?.match === "unknown") return only;
  const current = surveys.find(({ branchId }) => branchId === source.branchId);
  const isUnopposed = current?.match === "unknown" || current?.match === "empty";
  return source.knowsBranch && isUnopposed ? current : undefined;
}
