// Enables the Node.js compile cache. The tests and the demo start processes and threads from
// TypeScript source, and without the cache most of their startup time would go on stripping types.
import { join } from "node:path";
import { root } from "./workspace.ts";

/** Enables the compile cache for child processes. */
export function shareCompileCache(): void {
  process.env["NODE_COMPILE_CACHE"] ??= join(root, "node_modules/.cache/quorate/compiled");
}
