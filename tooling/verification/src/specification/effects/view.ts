// Defines the member state that's compared after every step, and extracts the expected values from
// the specification. real-member.ts extracts the actual values from the code.

import { describeName, type Member, type Completion, type Proposal, type State } from "./trace.ts";

/**
 * A command's return value, or the name of one of the specification's other `Completion` variants.
 */
export type CompletionView = number | string;

export type ProposalView = {
  readonly name: string;
  /** Omitted if the proposal is a barrier. */
  readonly batch?: {
    readonly predecessor: string;
    /** Keyed by session and call number, for example "p3". */
    readonly completions: Record<string, CompletionView>;
    readonly acknowledged: Record<string, number>;
  };
};

export type MemberView = {
  /** The result of querying each key. */
  readonly values: Record<string, unknown>;
  readonly revision: number;
  readonly lastBatch: string;
  /** The proposals made during the last step. */
  readonly proposed: readonly ProposalView[];
  /** The responses sent during the last step, sorted by attempt ID. */
  readonly released: readonly (readonly [attempt: number, completion: CompletionView])[];
};

export function expectedView({ cluster }: State): Record<string, MemberView> {
  return Object.fromEntries([...cluster.members].map(([id, member]) => [id, memberView(member)]));
}

function memberView({ committed, proposed, released }: Member): MemberView {
  const responses = released.map(
    ({ attempt, completion }) => [attempt.id, viewOf(completion)] as const,
  );
  return {
    values: Object.fromEntries(committed.values),
    revision: committed.revision,
    lastBatch: describeName(committed.lastBatch),
    proposed: proposed.map(proposalView),
    released: responses.toSorted(([one], [other]) => one - other),
  };
}

function proposalView({ name, content }: Proposal): ProposalView {
  if (content.tag === "Barrier") return { name: describeName(name) };
  const { predecessor, effects, acknowledged } = content.value;
  const completions: Record<string, CompletionView> = {};
  for (const { attempt, completion } of effects) {
    completions[`${attempt.call.session}${attempt.call.number}`] = viewOf(completion);
  }
  const batch = {
    predecessor: describeName(predecessor),
    completions,
    acknowledged: Object.fromEntries(acknowledged),
  };
  return { name: describeName(name), batch };
}

function viewOf(completion: Completion): CompletionView {
  return completion.tag === "Value" ? completion.value : completion.tag;
}
