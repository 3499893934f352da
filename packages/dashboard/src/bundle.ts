// Bundles the script and the styles of the page. This file runs only when the package is used from
// its sources. For the published package, `build.ts` replaces it with the two resulting strings.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "rolldown";

const pathOf = (file: string): string => join(import.meta.dirname, "..", file);
const read = (file: string): string => readFileSync(pathOf(file), "utf8");

const { output } = await build({
  input: pathOf("src/page/main.tsx"),
  write: false,
  // Calls of `h` are shorter than those of the automatic runtime, which tsconfig.json selects.
  tsconfig: false,
  transform: {
    jsx: { runtime: "classic", pragma: "preactH", pragmaFrag: "PreactFragment" },
    inject: { preactH: ["preact", "h"], PreactFragment: ["preact", "Fragment"] },
  },
  output: { minify: true },
});

const CSS_COMMENT = /\/\*[^]*?\*\/\s*/g;
const CSS_LAYOUT = /(?<=[{};,:])\s+| (?=\{)|;\s*(?=\})/g;
const license = `/* Includes Preact. ${read("node_modules/preact/LICENSE")} */`.replaceAll(
  /\s+/g,
  " ",
);

export const script: string = license + output[0].code;
export const style: string = ["views/brand", "views/views", "page/page", "page/data/data"]
  .map((name) => read(`src/${name}.css`))
  .join("")
  .replaceAll(CSS_COMMENT, "")
  .replaceAll(CSS_LAYOUT, "");
