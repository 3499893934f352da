// What a reader has learned up to a step.
import type { Concept } from "./concepts.ts";
import type { Scene } from "./story.ts";

/** Includes what the step itself introduces. Without a position, it is the end of the scene. */
export function knownAt({ known, steps }: Scene, position = steps.length): readonly Concept[] {
  return [...known, ...steps.slice(0, position + 1).flatMap(({ introduces }) => introduces)];
}
