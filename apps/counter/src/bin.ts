#!/usr/bin/env node
// The entry point for `quorate-counter`. It does the process-wide setup and then calls `main.ts`.

import modules from "node:module";
import { isAbsolute, join } from "node:path";
import { inheritedDescriptors } from "@quorate/cli/descriptors";

// `quorate lock` passes inherited file descriptors on to its child process, so list them now,
// before this process opens any of its own.
const descriptors = process.argv.includes("lock") ? inheritedDescriptors() : [];

// Enable the compile cache to speed up later starts. We avoid Node.js's default cache directory
// because any user on the host can write to it. Node.js 20 has no such cache, but it still has to
// get as far as the version check in `runCli`.
const caches = process.env["XDG_CACHE_HOME"] ?? join(process.env["HOME"] ?? "", ".cache");
if (import.meta.url.endsWith(".js") && isAbsolute(caches) && "enableCompileCache" in modules) {
  modules.enableCompileCache(join(caches, "quorate"));
}

// Use a dynamic import, because a static one would be compiled before the cache is enabled.
const { main, useLightweightResponses } = await import("./main.ts");
// Replace the globals here rather than in `main`, which an application could call in its own
// process.
if (process.argv.includes("start")) {
  await useLightweightResponses();
} else if (process.argv.includes("export") || process.argv.includes("import")) {
  // These commands only hold a few pages of records, but V8 would keep growing the heap with their
  // garbage, by over 100 MiB.
  const { setFlagsFromString } = await import("node:v8");
  setFlagsFromString("--semi-space-growth-factor=1");
  setFlagsFromString("--heap-growing-percent=50");
}
await main(descriptors);
