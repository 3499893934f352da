// Reads the files in stories/ while the site is built. A browser gets only the scenes of its page.
import * as v from "valibot";
import { parse } from "yaml";
import type { Locale } from "../site/addresses.ts";
import { filesIn, readText } from "../site/repository.ts";
import { chapterFile, scenesFile } from "./story-file.ts";
import type { Chapter, Scene } from "./story.ts";

const folder = "apps/docs/stories";

/** Returns the chapters in their order. A chapter's file is named `NUMBER-SLUG.yaml`. */
export function chapters(locale: Locale): readonly Chapter[] {
  return filesIn(folder).flatMap((path) => {
    const [, number, slug] = /\/(\d+)-([a-z-]+)\.yaml$/.exec(path) ?? [];
    if (slug === undefined) return [];
    return { number: Number(number), slug, ...read(path, chapterFile(locale)) };
  });
}

export function scenesOf(page: "home" | "playground", locale: Locale): readonly Scene[] {
  return read(`${folder}/${page}.yaml`, scenesFile(locale)).scenes;
}

function read<Schema extends v.GenericSchema>(path: string, schema: Schema): v.InferOutput<Schema> {
  const result = v.safeParse(schema, parse(readText(path)));
  if (result.success) return result.output;
  throw new Error(`${path} is not a story; see stories/README.md:\n${v.summarize(result.issues)}`);
}
