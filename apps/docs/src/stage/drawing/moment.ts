// The inputs needed to draw a single frame of the cluster diagram.
import type { Cluster } from "../../cluster/cluster.ts";
import type { Concept } from "../../story/concepts.ts";
import type { Step } from "../../story/story.ts";
import type { Texts } from "../texts.ts";

export interface Moment {
  readonly cluster: Cluster;
  /** The cluster's virtual time, including fractions of a millisecond. */
  readonly now: number;
  /** The concepts that have been introduced so far. */
  readonly known: readonly Concept[];
  /** The current step while the simulation is paused on its caption, or undefined otherwise. */
  readonly step: Step | undefined;
  readonly texts: Texts;
}
