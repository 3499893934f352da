// Exceptions to the repository's lint rules. Each entry names a rule and a file, and explains why
// the rule doesn't apply. The lint test fails if an entry is no longer needed.
import type { Allowance } from "./src/tidy/check.ts";

export const allowList: readonly Allowance[] = [
  {
    rule: "manifests",
    path: "packages/storage-sqlite/package.json",
    reason: "Requires Node.js 22.13, because node:sqlite is behind a flag in 22.12.",
  },
  {
    rule: "manifests",
    path: "packages/sqlite/package.json",
    reason: "Requires Node.js 24, because node:sqlite doesn't have an authorizer before that.",
  },
  {
    rule: "manifests",
    path: "packages/better-sqlite3/package.json",
    reason: "Requires Node.js 24, because it's built on @quorate/sqlite.",
  },
  {
    rule: "manifests",
    path: "packages/cli/package.json",
    reason: "Requires Node.js 22.13, because its nodes can use @quorate/storage-sqlite.",
  },
  {
    rule: "manifests",
    path: "apps/counter/package.json",
    reason: "Requires Node.js 22.13, because it can be configured to use @quorate/storage-sqlite.",
  },
  {
    rule: "manifests",
    path: "apps/demo/package.json",
    reason: "Requires Node.js 22.13, because it runs the counter service.",
  },
  {
    rule: "errorCodes",
    path: "packages/better-sqlite3/src/variables.ts",
    reason: "The QUORATE_ strings in this file are environment variables, not error codes.",
  },
];
