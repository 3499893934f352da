// TypeScript equivalents of the types in effects/*.qnt, as they appear in a trace. See the
// specification for what they mean.

type Variant<Tag extends string, Value = unknown> = { readonly tag: Tag; readonly value: Value };

export type Command = Variant<"Add" | "Take" | "Throw", string> | Variant<"Missing">;
export type Completion =
  | Variant<"Value", number>
  | Variant<"Rejected" | "Failed" | "UnknownCommand" | "Dropped" | "Forgotten" | "Unknown">;

export type Call = { readonly session: string; readonly number: number; readonly command: Command };
export type Attempt = { readonly id: number; readonly call: Call; readonly acknowledged: number };
export type Name = { readonly term: number; readonly counter: number };

type Effect = {
  readonly attempt: Attempt;
  readonly completion: Completion;
  readonly writes: ReadonlyMap<string, number>;
};

export type Response = {
  readonly attempt: Attempt;
  readonly completion: Completion;
  readonly isDuplicate: boolean;
};

export type Batch = {
  readonly name: Name;
  readonly predecessor: Name;
  readonly effects: readonly Effect[];
  readonly acknowledged: ReadonlyMap<string, number>;
};

export type Proposal = {
  readonly name: Name;
  readonly content: Variant<"Barrier"> | Variant<"Effects", Batch>;
};

export type Member = {
  readonly committed: {
    readonly values: ReadonlyMap<string, number>;
    readonly revision: number;
    readonly lastBatch: Name;
    readonly acknowledged: ReadonlyMap<string, number>;
    readonly history: readonly Attempt[];
  };
  readonly applied: number;
  readonly phase: Variant<"Follower" | "NeedsBarrier" | "AwaitsBarrier" | "Running">;
  readonly queue: readonly Attempt[];
  readonly open: { readonly effects: readonly Effect[]; readonly held: readonly Response[] };
  readonly inFlight: readonly Batch[];
  readonly awaited: readonly { readonly name: Name; readonly held: readonly Response[] }[];
  readonly released: readonly Response[];
  readonly proposed: readonly Proposal[];
};

type At = { readonly member: string };

export type Step =
  | Variant<"Init">
  | Variant<"Submit", At & { readonly attempt: Attempt }>
  | Variant<"Commit", Name>
  | Variant<"Fail", At & { readonly name: Name; readonly isRejected: boolean }>
  | Variant<"Apply" | "Elect" | "StepDown", At>
  | Variant<"Restart", At & { readonly hasSnapshot: boolean }>
  | Variant<"Install", At & { readonly source: string }>;

export type State = {
  readonly lastStep: Step;
  readonly cluster: {
    readonly members: ReadonlyMap<string, Member>;
    readonly log: readonly { readonly term: number; readonly proposal: Proposal }[];
  };
};

export const KEYS = ["x", "y"];
export const SESSIONS = ["p", "q"];

/**
 * Formats a proposal name: "2.5" is the fifth proposal in term 2, and "none" means no batch yet.
 */
export function describeName({ term, counter }: Name): string {
  return term === 0 ? "none" : `${term}.${counter}`;
}
