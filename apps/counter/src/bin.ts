#!/usr/bin/env node
// The entry point of the command `quorate`.

import modules from "node:module";
import { isAbsolute, join } from "node:path";
import { inheritedDescriptors } from "@quorate/cli/descriptors";

// Later, they would be mixed with the descriptors that this process opens.
const descriptors = process.argv.includes("lock") ? inheritedDescriptors() : [];

// Keeps the compiled code of the server for the next start. Not in Node's default folder, which all users of the machine share.
const caches = process.env["XDG_CACHE_HOME"] ?? join(process.env["HOME"] ?? "", ".cache");
if (import.meta.url.endsWith(".js") && isAbsolute(caches) && "enableCompileCache" in modules) {
  modules.enableCompileCache(join(caches, "quorate"));
}

// Static imports would be compiled before the cache is enabled.
const { runProcess } = await import("./process.ts");
await runProcess((transport) => transport, descriptors);
