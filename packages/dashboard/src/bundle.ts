// Script and styles of the page. Programs that run from the sources bundle them on first use; `build.ts` stores the results.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "rolldown";

const pathOf = (file: string): string => join(import.meta.dirname, "..", file);
const read = (file: string): string => readFileSync(pathOf(file), "utf8");

const { output } = await build({
  input: pathOf("src/page/main.tsx"),
  write: false,
  output: { minify: true },
});

export const script: string = `/* Includes Preact. ${read("node_modules/preact/LICENSE")} */${output[0].code}`;
export const style: string = read("src/views/views.css") + read("src/page/page.css");
