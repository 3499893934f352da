// Each name in an internal entry point is a promise between releases, so none may be unused. knip
// doesn't report entry points' exports.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expectNone } from "@quorate/repo/check";
import { parseSource } from "@quorate/repo/source";
import { root } from "@quorate/repo/workspace";
import { test } from "vitest";
import { entryPoints } from "./entry-points.ts";

const sources = globSync(join(root, "{apps,packages,tooling}/*/{src,test}/**/*.{ts,tsx}")).map(
  (path) => ({ path, text: readFileSync(path, "utf8") }),
);
const internal = entryPoints().filter(({ entry }) => entry.endsWith("/internal"));

test.each(internal)("another package uses each name that $entry lists", ({ entry, file }) => {
  const ownFolder = file.slice(0, file.lastIndexOf("/src/") + 1);
  const importers = sources.filter(
    ({ path, text }) => !path.startsWith(ownFolder) && text.includes(`${entry}"`),
  );
  const words = new Set(importers.flatMap(({ text }) => text.split(/\W+/)));
  const { staticExports } = parseSource(file, readFileSync(file, "utf8")).module;
  const listed = staticExports
    .flatMap(({ entries }) => entries)
    .filter(({ moduleRequest }) => moduleRequest !== null);
  const names = listed.map(({ exportName }) => exportName.name ?? "*");
  expectNone(names.filter((name) => !words.has(name)));
});
