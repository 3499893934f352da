// Node's cache of compiled modules. The tests and the demo start processes and threads from
// TypeScript sources, and each would otherwise spend most of its start on stripping the types.
import { join } from "node:path";
import { root } from "./workspace.ts";

/** Enables the cache for the processes that this process starts. */
export function shareCompileCache(): void {
  process.env["NODE_COMPILE_CACHE"] ??= join(root, "node_modules/.cache/quorate/compiled");
}
