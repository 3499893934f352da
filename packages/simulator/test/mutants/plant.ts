// Plants a mutant in this process: Node loads the mutated text in place of each edited file.
// `runMutated` makes Node import this file before the program.
import { registerHooks } from "node:module";
import type { Mutant } from "./mutant.ts";
import { mutatedSources } from "./mutate.ts";

// Written by `runMutated`.
export const plantedMutant = JSON.parse(process.env["QUORATE_MUTANT"] ?? "") as Mutant;

const sources = mutatedSources(plantedMutant);

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    const source = sources.get(url);
    return source === undefined ? loaded : { ...loaded, source };
  },
});
