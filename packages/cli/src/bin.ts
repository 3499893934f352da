#!/usr/bin/env node
// Entry point for the `quorate` CLI. It doesn't define any replicated state, so it can be used to
// manage any cluster.

import manifest from "../package.json" with { type: "json" };
import { inheritedDescriptors } from "./descriptors.ts";

// `quorate lock` passes inherited file descriptors on to its child process. List them now, before
// this process opens any of its own.
const descriptors = process.argv.includes("lock") ? inheritedDescriptors() : [];

const { runCli } = await import("./run-cli.ts");
await runCli({
  name: "quorate",
  description: "Manage a Quorate cluster.",
  version: manifest.version,
  descriptors,
});
