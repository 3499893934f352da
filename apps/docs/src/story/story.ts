// Types for a parsed story in a single language. See stories/README.md for the file format.
import type { ClusterOptions } from "../cluster/cluster.ts";
import type { Concept } from "./concepts.ts";

/** A list of actions to perform, followed by a wait for them to take effect. */
export interface Move {
  readonly do: readonly string[];
  /** The move ends once all of these facts are true. */
  readonly until: readonly string[];
  /** The move's minimum duration, in milliseconds. */
  readonly wait: number;
  /** Additional facts that must be true when the move ends. Only the tests check these. */
  readonly expect: readonly string[];
}

/** A move with a caption, which is shown when the move ends. */
export interface Step extends Move {
  readonly caption: string;
  /** The concepts that this step's caption introduces. */
  readonly introduces: readonly Concept[];
  /** If set, docs/raft.md includes a diagram of this step under this name. */
  readonly picture?: string | undefined;
}

export interface Scene {
  readonly title: string;
  /** The IDs of the scenarios that this scene demonstrates, such as S07. */
  readonly scenarios: readonly string[];
  readonly cluster: ClusterOptions;
  /** The concepts that were introduced before this scene. */
  readonly known: readonly Concept[];
  /** Setup moves that run before the scene is shown. */
  readonly prepare: readonly Move[];
  readonly steps: readonly Step[];
}

export interface Chapter {
  readonly number: number;
  /** The last segment of the chapter's URL. */
  readonly slug: string;
  readonly title: string;
  readonly question: string;
  readonly rule: string;
  readonly exercise: string;
  /** The function that implements the chapter's rule. `path` is relative to the repository root. */
  readonly source: { readonly path: string; readonly name: string };
  readonly scenes: readonly Scene[];
}
