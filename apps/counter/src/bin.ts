#!/usr/bin/env node
// The entry point of the command `quorate-counter`. It does what must happen before `main.ts` is
// loaded.

import modules from "node:module";
import { isAbsolute, join } from "node:path";
import { inheritedDescriptors } from "@quorate/cli/descriptors";

// `quorate lock` passes its caller's file descriptors on. They must be listed before this process
// opens descriptors of its own.
const descriptors = process.argv.includes("lock") ? inheritedDescriptors() : [];

// The compile cache shortens the next start. Node's default folder is not used, because all users
// of the machine can write to it.
const caches = process.env["XDG_CACHE_HOME"] ?? join(process.env["HOME"] ?? "", ".cache");
if (import.meta.url.endsWith(".js") && isAbsolute(caches) && "enableCompileCache" in modules) {
  modules.enableCompileCache(join(caches, "quorate"));
}

// A static import would be compiled before the cache is enabled.
const { main } = await import("./main.ts");
await main(descriptors);
