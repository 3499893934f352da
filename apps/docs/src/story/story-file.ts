// Schemas for story files. Each file contains both languages, and parsing it selects one of them.
import * as v from "valibot";
import { protections } from "../cluster/cluster.ts";
import type { Locale } from "../site/addresses.ts";
import { concepts } from "./concepts.ts";
import type { Move, Scene } from "./story.ts";

const words = v.pipe(v.string(), v.nonEmpty());
const bothLanguages = { en: words, zh: words };
const list = v.pipe(
  v.optional(v.union([words, v.array(words)]), []),
  v.transform((value) => [value].flat()),
);
const move = { do: list, until: list, expect: list, wait: v.optional(v.number(), 0) };

/** Returns the schema for a chapter file. The number and slug come from the file name instead. */
export function chapterFile(locale: Locale) {
  return v.strictObject({
    title: text(locale),
    question: text(locale),
    rule: text(locale),
    exercise: text(locale),
    source: v.strictObject({ path: words, name: words }),
    scenes: v.array(scene(locale)),
  });
}

/** Returns the schema for a file that only contains scenes. */
export function scenesFile(locale: Locale) {
  return v.strictObject({ scenes: v.array(scene(locale)) });
}

function scene(locale: Locale) {
  const step = v.pipe(
    v.strictObject({
      ...move,
      ...bothLanguages,
      introduces: v.optional(v.array(v.picklist(concepts)), []),
      picture: v.optional(words),
    }),
    v.transform(({ en, zh, ...rest }) => ({ ...rest, caption: pick({ en, zh }, locale) })),
  );
  const written = v.strictObject({
    title: text(locale),
    scenarios: list,
    nodes: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(6)),
    protections: v.optional(v.array(v.picklist(protections)), []),
    favour: v.optional(words),
    leader: v.optional(words),
    oneEntryPerAppend: v.optional(v.boolean(), false),
    prepare: v.optional(v.array(v.strictObject(move)), []),
    steps: v.pipe(v.array(step), v.nonEmpty()),
  });
  return v.pipe(
    written,
    v.transform((fields): Scene => {
      const {
        nodes,
        protections: on,
        favour,
        leader,
        oneEntryPerAppend,
        prepare,
        ...rest
      } = fields;
      const cluster = {
        size: nodes,
        protections: on,
        favoured: favour ?? leader,
        oneEntryPerAppend,
      };
      const election = leader === undefined ? [] : [electionOf(leader)];
      return { ...rest, cluster, known: [], prepare: [...election, ...prepare] };
    }),
  );
}

/**
 * Returns a move that elects `leader` and waits for every node to commit its first entry. The wait
 * ends just after a round of heartbeats, so that the scene starts with no messages in flight.
 */
function electionOf(leader: string): Move {
  return { do: [`fire ${leader}`], until: [`${leader} has committed 1`], wait: 211, expect: [] };
}

function text(locale: Locale) {
  return v.pipe(
    v.strictObject(bothLanguages),
    v.transform((both) => pick(both, locale)),
  );
}

function pick({ en, zh }: { readonly en: string; readonly zh: string }, locale: Locale): string {
  // YAML folds line breaks into spaces, which don't belong between Chinese characters.
  return locale === "en"
    ? en
    : zh.replaceAll(/(?<=[，。：；？！、）]) | (?=[（])|(?<=\p{sc=Han}) (?=\p{sc=Han})/gu, "");
}
