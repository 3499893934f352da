// Exceptions to the repository's lint rules. Each entry names a rule and a file, and explains why
// the rule doesn't apply. The lint test fails if an entry is no longer needed.
import type { Allowance } from "./src/tidy/check.ts";

export const allowList: readonly Allowance[] = [
  {
    rule: "manifests",
    path: "packages/sqlite/package.json",
    reason: "Requires Node.js 26.1, because node:sqlite truncates strings at a NUL before that.",
  },
  {
    rule: "manifests",
    path: "packages/better-sqlite3/package.json",
    reason: "Requires Node.js 26.1, because it's built on @quorate/sqlite.",
  },
  {
    rule: "errorCodes",
    path: "packages/better-sqlite3/src/variables.ts",
    reason: "The QUORATE_ strings in this file are environment variables, not error codes.",
  },
  {
    rule: "errorCodes",
    path: "packages/contracts/src/internal/unused-variables.ts",
    reason: "The QUORATE_ strings in this file are environment variables, not error codes.",
  },
];
