// Replaces the compiled `bundle.ts` with the strings that it exports. The published package then
// needs no bundler and reads no files.
import { rm, writeFile } from "node:fs/promises";
import * as bundle from "./src/bundle.ts";

const lines = Object.entries(bundle).map(
  ([name, text]) => `export const ${name} = ${JSON.stringify(text)};\n`,
);
await writeFile("dist/bundle.js", lines.join(""));
await rm("dist/bundle.js.map", { force: true });
