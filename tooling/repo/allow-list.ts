// Exceptions to the repository's lint rules. Each entry names a rule and a file, and explains why
// the rule doesn't apply. The lint test fails if an entry is no longer needed.
import type { Allowance } from "./src/tidy/check.ts";

export const allowList: readonly Allowance[] = [
  {
    rule: "manifests",
    path: "packages/storage-sqlite/package.json",
    reason: "It needs Node 22.13: in 22.12, node:sqlite exists only behind a flag.",
  },
  {
    rule: "manifests",
    path: "packages/sqlite/package.json",
    reason: "It needs Node 24: earlier versions of node:sqlite have no authorizer.",
  },
  {
    rule: "manifests",
    path: "packages/better-sqlite3/package.json",
    reason: "It runs a replicated database, so it needs the Node that sqlite needs: 24.",
  },
  {
    rule: "manifests",
    path: "packages/cli/package.json",
    reason: "Its nodes can store in SQLite, so it needs the Node that storage-sqlite needs: 22.13.",
  },
  {
    rule: "manifests",
    path: "apps/counter/package.json",
    reason:
      "It can be told to store in SQLite, so it needs the Node that storage-sqlite needs: 22.13.",
  },
  {
    rule: "manifests",
    path: "apps/demo/package.json",
    reason: "It runs the service, so it needs the Node that the service needs: 22.13.",
  },
  {
    rule: "errorCodes",
    path: "packages/better-sqlite3/src/variables.ts",
    reason: "Its strings that begin with QUORATE_ are environment variables, not error codes.",
  },
];
