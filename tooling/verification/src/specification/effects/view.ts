// The facts about a member that are compared after every step, and their values in the
// specification. real-member.ts reads the same facts from the code.

import { describeName, type Member, type Outcome, type Proposal, type State } from "./trace.ts";

/** A command's answer, or the name of another `Outcome` of the specification. */
export type OutcomeView = number | string;

export type ProposalView = {
  readonly name: string;
  /** Absent for a barrier. */
  readonly batch?: {
    readonly predecessor: string;
    /** By session and number, as in "p3". */
    readonly outcomes: Record<string, OutcomeView>;
    readonly acknowledged: Record<string, number>;
  };
};

export type MemberView = {
  /** The result of a query for each key. */
  readonly values: Record<string, unknown>;
  readonly revision: number;
  readonly lastBatch: string;
  /** The proposals of the last step. */
  readonly proposed: readonly ProposalView[];
  /** The answers of the last step, each with the id of its attempt, in the order of the ids. */
  readonly released: readonly (readonly [attempt: number, outcome: OutcomeView])[];
};

export function expectedView({ cluster }: State): Record<string, MemberView> {
  return Object.fromEntries([...cluster.members].map(([id, member]) => [id, memberView(member)]));
}

function memberView({ committed, proposed, released }: Member): MemberView {
  const answers = released.map(({ attempt, outcome }) => [attempt.id, viewOf(outcome)] as const);
  return {
    values: Object.fromEntries(committed.values),
    revision: committed.revision,
    lastBatch: describeName(committed.lastBatch),
    proposed: proposed.map(proposalView),
    released: answers.toSorted(([one], [other]) => one - other),
  };
}

function proposalView({ name, content }: Proposal): ProposalView {
  if (content.tag === "Barrier") return { name: describeName(name) };
  const { predecessor, effects, acknowledged } = content.value;
  const outcomes: Record<string, OutcomeView> = {};
  for (const { attempt, outcome } of effects) {
    outcomes[`${attempt.call.session}${attempt.call.number}`] = viewOf(outcome);
  }
  const batch = {
    predecessor: describeName(predecessor),
    outcomes,
    acknowledged: Object.fromEntries(acknowledged),
  };
  return { name: describeName(name), batch };
}

function viewOf(outcome: Outcome): OutcomeView {
  return outcome.tag === "Value" ? outcome.value : outcome.tag;
}
