// The shape of a story in one language. stories/README.md describes its file.
import type { ClusterOptions } from "../cluster/cluster.ts";
import type { Concept } from "./concepts.ts";

/** Actions, followed by the time that passes until their effect. */
export interface Move {
  readonly do: readonly string[];
  /** The move ends when all these facts hold. */
  readonly until: readonly string[];
  /** The least duration of the move, in milliseconds. */
  readonly wait: number;
  /** Further facts that must hold at the end of the move. The tests check them. */
  readonly expect: readonly string[];
}

/** A move, and the caption that appears at its end. */
export interface Step extends Move {
  readonly caption: string;
  /** The concepts that the caption explains. */
  readonly introduces: readonly Concept[];
  /** The name of the picture that docs/raft.md shows of this step. */
  readonly picture?: string | undefined;
}

export interface Scene {
  readonly title: string;
  /** The scenarios that this scene shows, such as S07. */
  readonly scenarios: readonly string[];
  readonly cluster: ClusterOptions;
  /** The concepts that the reader has met before this scene. */
  readonly known: readonly Concept[];
  /** Moves that happen before the reader sees the cluster. */
  readonly prepare: readonly Move[];
  readonly steps: readonly Step[];
}

export interface Chapter {
  readonly number: number;
  /** The last part of the chapter's address. */
  readonly slug: string;
  readonly title: string;
  readonly question: string;
  readonly rule: string;
  readonly exercise: string;
  /** The function that implements the rule. `path` starts at the root of the repository. */
  readonly source: { readonly path: string; readonly name: string };
  readonly scenes: readonly Scene[];
}
