// Loads the files in stories/ at build time, so that each page only ships the scenes it needs.
import * as v from "valibot";
import { parse } from "yaml";
import type { Locale } from "../site/addresses.ts";
import { filesIn, readText } from "../site/repository.ts";
import { type Concept, concepts } from "./concepts.ts";
import { knownAt } from "./known.ts";
import { chapterFile, scenesFile } from "./story-file.ts";
import type { Chapter, Scene } from "./story.ts";

const folder = "apps/docs/stories";

/** Returns the chapters in order. Chapter files are named `NUMBER-SLUG.yaml`. */
export function chapters(locale: Locale): readonly Chapter[] {
  let known: readonly Concept[] = [];
  const afterEarlierScenes = (written: Scene): Scene => {
    const scene = { ...written, known };
    known = knownAt(scene);
    return scene;
  };
  return filesIn(folder).flatMap((path) => {
    const [, number, slug] = /\/(\d+)-([a-z-]+)\.yaml$/.exec(path) ?? [];
    if (slug === undefined) return [];
    const chapter = read(path, chapterFile(locale));
    const scenes = chapter.scenes.map(afterEarlierScenes);
    return { ...chapter, number: Number(number), slug, scenes };
  });
}

export function scenesOf(page: "home" | "playground", locale: Locale): readonly Scene[] {
  const { scenes } = read(`${folder}/${page}.yaml`, scenesFile(locale));
  // The home page doesn't show logs, so hide the log-related fields, which would make no sense
  // there.
  const known = page === "home" ? concepts.slice(0, concepts.indexOf("log")) : concepts;
  return scenes.map((scene) => Object.assign(scene, { known }));
}

function read<Schema extends v.GenericSchema>(path: string, schema: Schema): v.InferOutput<Schema> {
  const result = v.safeParse(schema, parse(readText(path)));
  if (result.success) return result.output;
  throw new Error(
    `"${path}" isn't a valid story file (see stories/README.md):\n${v.summarize(result.issues)}`,
  );
}
