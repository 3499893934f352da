#!/usr/bin/env node
// The entry point of the command `quorate`. It has no state, so it operates any cluster.

import { createRequire } from "node:module";
import { inheritedDescriptors } from "./descriptors.ts";

// `quorate lock` passes its caller's file descriptors on. They must be listed before this process
// opens descriptors of its own.
const descriptors = process.argv.includes("lock") ? inheritedDescriptors() : [];

const { version }: { readonly version: string } = createRequire(import.meta.url)("../package.json");
const { runCli } = await import("./run-cli.ts");
await runCli({ name: "quorate", description: "Operates a Quorate cluster.", version, descriptors });
