// The format of a story. It begins with a sentence that says what it shows. Each command follows a
// ">", and its trace stands below it. The test compares the traces.

import { open, perform } from "./story-commands.ts";
import type { StoryWorld } from "./story-world.ts";

/** The sentence that a story begins with. */
export function openingOf(story: string): string {
  const [sentence = ""] = story.split("\n\n");
  if (!/^[A-Z].*\.$/s.test(sentence)) {
    throw new Error(`a story begins with a sentence, not with "${sentence}"`);
  }
  return sentence.replaceAll("\n", " ");
}

/** Runs the commands of a story, and returns the story with the new traces. */
export function tellAgain(story: string): string {
  let world: StoryWorld | undefined;
  const told: string[] = [];
  for (const line of withoutTraces(story)) {
    told.push(line);
    if (!line.startsWith("> ")) continue;
    const command = line.slice(2);
    try {
      if (world === undefined) world = open(command);
      else perform(world, command);
    } catch (error) {
      throw new Error(`at "${line}"`, { cause: error });
    }
    told.push(...world.trace.splice(0));
  }
  return told.join("\n");
}

/** Removes the traces. A trace ends at an empty line or at the next command. */
function withoutTraces(story: string): readonly string[] {
  let isTrace = false;
  return story.split("\n").filter((line) => {
    if (line.startsWith("> ")) isTrace = true;
    else if (line === "") isTrace = false;
    return !isTrace || line.startsWith("> ");
  });
}
