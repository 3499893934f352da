// The file that tests start as the command `quorate`. The demo makes the same choice in
// `server-command.ts`, but it depends on this package, so an import would form a cycle.
import { fileURLToPath } from "node:url";

const isBuilt = process.env["QUORATE_BUILT"] === "true";

/** The bundle if turbo has just built it, because it starts faster. Otherwise the sources. */
export const bin: string = fileURLToPath(
  new URL(isBuilt ? "../../dist/bin.js" : "../../src/bin.ts", import.meta.url),
);
