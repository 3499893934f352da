#!/usr/bin/env node
// Entry point for the `quorate` CLI. It doesn't define any replicated state, so it can be used to
// manage any cluster.

import { createRequire } from "node:module";
import { inheritedDescriptors } from "./descriptors.ts";

// `quorate lock` passes inherited file descriptors on to its child process. List them now, before
// this process opens any of its own.
const descriptors = process.argv.includes("lock") ? inheritedDescriptors() : [];

const { version }: { readonly version: string } = createRequire(import.meta.url)("../package.json");
const { runCli } = await import("./run-cli.ts");
await runCli({ name: "quorate", description: "Manage a Quorate cluster.", version, descriptors });
