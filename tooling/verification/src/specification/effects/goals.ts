// The rare situations that the runs have to reach. Without these goals, the comparison could pass
// simply because it never exercised the interesting cases.

import { isDeepStrictEqual as isEqual } from "node:util";
import type { Goals } from "../comparison.ts";
import type { Response, Attempt, Batch, Member, State, Step } from "./trace.ts";

/** A single step, from the point of view of the member that takes it. */
type Change = {
  readonly step: Step;
  readonly was: Member;
  readonly is: Member;
  /** The batch that the member applied or skipped in this step, if any. */
  readonly logged: { readonly batch: Batch; readonly term: number } | undefined;
};

const situations: Readonly<Record<string, (change: Change) => boolean>> = {
  "a batch is skipped because its predecessor doesn't match": (change) =>
    isSkipped(change) && change.logged?.term === change.logged?.batch.name.term,
  "a batch is skipped only because it was logged in a later term": (change) =>
    isSkipped(change) && isEqual(change.logged?.batch.predecessor, change.was.committed.lastBatch),
  "a leader skips its own batch before it learns of a failure": (change) =>
    isSkipped(change) && change.was.inFlight.some((batch) => isEqual(batch, change.logged?.batch)),
  "a timed-out batch commits after its replacement was proposed": (change) =>
    isApplied(change) && change.was.inFlight.length > 0 && !isOldestInFlight(change),
  "a batch commits while a newer write to the same key is pending": (change) =>
    isApplied(change) && isOldestInFlight(change) && hasNewerWrite(change),
  "a batch has several calls": ({ logged }) => (logged?.batch.effects.length ?? 0) > 1,
  "a pending call is retried": ({ step, was }) =>
    step.tag === "Submit" && isAmong(step.value.attempt, pendingRuns(was)),
  "a committed call is retried": ({ step, was, is }) =>
    step.tag === "Submit" &&
    isAmong(step.value.attempt, was.committed.history) &&
    held(is).some(
      ({ attempt, isDuplicate }) => isDuplicate && attempt.id === step.value.attempt.id,
    ),
  "a duplicate acknowledges additional results": ({ is }) =>
    is.proposed.some(
      ({ content }) =>
        content.tag === "Effects" &&
        content.value.effects.length === 0 &&
        [...content.value.acknowledged].some(
          ([session, number]) => number > (is.committed.acknowledged.get(session) ?? 1),
        ),
    ),
  "a rejection is repeated": ({ is }) =>
    is.released.some(({ completion, isDuplicate }) => isDuplicate && completion.tag === "Rejected"),
  "a late duplicate is below the acknowledged number": ({ is }) =>
    is.released.some(
      ({ attempt, completion }) =>
        completion.tag === "Forgotten" && isAmong(attempt, is.committed.history),
    ),
  "a held rejection is dropped": ({ was, is }) =>
    is.released.some(
      ({ attempt, completion }) =>
        completion.tag === "Dropped" &&
        held(was).some((old) => old.attempt.id === attempt.id && old.completion.tag === "Rejected"),
    ),
  "a command throws after a write": ({ is }) => hasReleased(is, "Failed"),
  "a command is unknown": ({ is }) => hasReleased(is, "UnknownCommand"),
  "an undo requeues the calls in the open batch": ({ was, is }) =>
    was.open.held.length > 0 && is.queue.length > 0,
  "a batch gets a response after an undo": (change) =>
    isApplied(change) && !isOldestInFlight(change) && hasReleased(change.is, "Value"),
  "a repeated result becomes unknown after an undo": (change) =>
    isApplied(change) && hasReleased(change.is, "Unknown"),
  "a barrier fails while calls wait for it": ({ step, was, is }) =>
    step.tag === "Fail" && was.queue.length > 0 && is.phase.tag === "NeedsBarrier",
  "a leader with pending writes is re-elected": ({ step, was }) =>
    step.tag === "Elect" && was.inFlight.length > 0,
  "a leader with pending writes steps down": ({ step, was }) =>
    step.tag === "StepDown" && was.inFlight.length > 0,
  "a member restarts from a snapshot with results": ({ step, is }) =>
    step.tag === "Restart" && is.committed.history.length > 0,
  "a member restarts without a snapshot": ({ step, was, is }) =>
    step.tag === "Restart" && is.committed.history.length < was.committed.history.length,
  "a follower installs a snapshot with new writes": ({ step, was, is }) =>
    step.tag === "Install" && is.committed.revision > was.committed.revision,
};

export const goals: Goals<State> = Object.fromEntries(
  Object.entries(situations).map(([name, isReached]) => [
    name,
    (before: State, after: State) => changesOf(before, after).some(isReached),
  ]),
);

/** Returns the change made by a step, or an empty array if the step doesn't involve a member. */
function changesOf(before: State, { lastStep: step, cluster }: State): Change[] {
  if (step.tag === "Init" || step.tag === "Commit") return [];
  const was = before.cluster.members.get(step.value.member);
  const is = cluster.members.get(step.value.member);
  if (was === undefined || is === undefined) return [];
  const entry = step.tag === "Apply" ? cluster.log[was.applied] : undefined;
  const content = entry?.proposal.content;
  const hasBatch = entry !== undefined && content?.tag === "Effects";
  const logged = hasBatch ? { batch: content.value, term: entry.term } : undefined;
  return [{ step, was, is, logged }];
}

function isApplied({ logged, is }: Change): boolean {
  return isEqual(logged?.batch.name, is.committed.lastBatch);
}

function isSkipped(change: Change): boolean {
  return change.logged !== undefined && !isApplied(change);
}

function isOldestInFlight({ logged, was }: Change): boolean {
  return isEqual(logged?.batch.name, was.inFlight[0]?.name);
}

function hasNewerWrite({ was }: Change): boolean {
  const [oldest = [], newer = []] = was.inFlight.map(({ effects }) =>
    effects.flatMap(({ writes }) => [...writes.keys()]),
  );
  return oldest.some((key) => newer.includes(key));
}

function isAmong({ call }: Attempt, attempts: readonly Attempt[]): boolean {
  return attempts.some((each) => isEqual(each.call, call));
}

function pendingRuns({ inFlight, open }: Member): Attempt[] {
  return [...inFlight, open].flatMap(({ effects }) => effects.map(({ attempt }) => attempt));
}

function held({ awaited, open }: Member): Response[] {
  return [...awaited, open].flatMap((batch) => batch.held);
}

function hasReleased({ released }: Member, tag: Response["completion"]["tag"]): boolean {
  return released.some(({ completion }) => completion.tag === tag);
}
