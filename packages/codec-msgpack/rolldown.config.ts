// Replaces dist/msgpackr.js with a bundle that contains msgpackr. As an installed dependency, the
// library would cause two failures:
//
// - Its optional native helper has an install script, so `pnpm add` fails until the user decides
//   whether that script may run.
// - All its instances share their extensions and their buffer. An application that calls
//   `addExtension` for `Uint8Array` would change our messages, and `useBuffer` would make us write
//   into the application's memory.

import { readFileSync } from "node:fs";
import type { BuildOptions } from "rolldown";

const read = (file: string): string =>
  readFileSync(new URL(`node_modules/msgpackr/${file}`, import.meta.url), "utf8");
const { version } = JSON.parse(read("package.json"));

export default {
  input: "src/msgpackr.ts",
  platform: "neutral",
  output: {
    file: "dist/msgpackr.js",
    postBanner: `/*! msgpackr ${version}\n\n${read("LICENSE")}*/`,
    sourcemap: true,
  },
} satisfies BuildOptions;
