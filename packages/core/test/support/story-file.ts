// Parses and replays story files. A story opens with a sentence saying what it demonstrates. Each
// command is on a line starting with ">", and is followed by its expected trace, which the test
// compares with the actual one.

import { open, perform } from "./story-commands.ts";
import type { StoryWorld } from "./story-world.ts";

/** Returns a story's opening sentence. Throws if it doesn't have one. */
export function openingOf(story: string): string {
  const [sentence = ""] = story.split("\n\n");
  if (!/^[A-Z].*\.$/s.test(sentence)) {
    throw new Error(`a story begins with a sentence, not with "${sentence}"`);
  }
  return sentence.replaceAll("\n", " ");
}

/** Runs a story's commands, and returns the story with freshly generated traces. */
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

/** Strips the traces from a story. Each trace runs until the next blank line or command. */
function withoutTraces(story: string): readonly string[] {
  let isTrace = false;
  return story.split("\n").filter((line) => {
    if (line.startsWith("> ")) isTrace = true;
    else if (line === "") isTrace = false;
    return !isTrace || line.startsWith("> ");
  });
}
