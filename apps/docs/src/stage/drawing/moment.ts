// Everything that a picture depends on.
import type { Cluster } from "../../cluster/cluster.ts";
import type { Concept } from "../../story/concepts.ts";
import type { Step } from "../../story/story.ts";
import type { Texts } from "../texts.ts";

export interface Moment {
  readonly cluster: Cluster;
  /** The cluster's time with its fraction. */
  readonly now: number;
  /** The concepts that the reader has met. */
  readonly known: readonly Concept[];
  /** The step whose caption is being read, while the time stands still. */
  readonly step: Step | undefined;
  readonly texts: Texts;
}
