// Replaces the compiled `bundle.ts` with the strings it exports, so that the published package
// doesn't need a bundler or read any files at run time.
import { rm, writeFile } from "node:fs/promises";
import * as bundle from "./src/bundle.ts";

const lines = Object.entries(bundle).map(
  ([name, text]) => `export const ${name} = ${JSON.stringify(text)};\n`,
);
await writeFile("dist/bundle.js", lines.join(""));
await rm("dist/bundle.js.map", { force: true });
