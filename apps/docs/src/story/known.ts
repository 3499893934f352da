// Tracks which concepts have been introduced at each step of a scene.
import type { Concept } from "./concepts.ts";
import type { Scene } from "./story.ts";

/**
 * Returns the concepts introduced up to and including the step at `position`, which defaults to the
 * end of the scene.
 */
export function knownAt({ known, steps }: Scene, position = steps.length): readonly Concept[] {
  return [...known, ...steps.slice(0, position + 1).flatMap(({ introduces }) => introduces)];
}
