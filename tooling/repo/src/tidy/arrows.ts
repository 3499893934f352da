// Defines which packages are allowed to depend on which. This graph is the project's architecture,
// so treat any edit as a design change. In addition, `.oxlintrc.json` restricts which packages can
// use Node.js built-ins, and only lets `contracts` import types from `core`.
// `rules/import-order.ts` checks the order of the directories inside the large packages.

export interface Arrows {
  /** The workspace packages that this package's source can import, by directory name. */
  readonly mayImport: readonly string[];
  /** Additional packages that only the tests can import. */
  readonly testsMayImport?: readonly string[];
  /** Dev dependencies that the source can import because they're bundled at build time. */
  readonly bundles?: readonly string[];
}

const adapter: Arrows = {
  mayImport: ["contracts"],
  testsMayImport: ["conformance"],
};

const table: Readonly<Record<string, Arrows>> = {
  "packages/core": { mayImport: [] },
  "packages/linearizability": { mayImport: [] },
  "packages/contracts": { mayImport: ["core"] },
  "packages/conformance": { mayImport: ["core", "contracts"] },
  "packages/memory": { mayImport: ["contracts"], testsMayImport: ["conformance"] },
  "packages/raft": { mayImport: ["core", "contracts"], testsMayImport: ["conformance", "memory"] },
  "packages/state": {
    mayImport: ["contracts"],
    testsMayImport: ["memory"],
  },
  "packages/locks": {
    mayImport: ["contracts", "state"],
    testsMayImport: ["node", "raft", "memory", "simulator", "linearizability"],
  },
  "packages/node": {
    mayImport: ["core", "contracts", "raft", "state"],
    testsMayImport: ["memory"],
  },
  "packages/connection": { mayImport: ["contracts"] },
  "packages/client": {
    mayImport: ["contracts", "connection", "state"],
    testsMayImport: ["memory"],
  },
  "packages/server": {
    mayImport: ["contracts", "connection", "state", "node", "raft", "client", "dashboard"],
    testsMayImport: ["locks", "memory"],
  },
  "packages/cli": {
    mayImport: [
      "archive-s3",
      "client",
      "codec-msgpack",
      "connection",
      "contracts",
      "locks",
      "node",
      "quorate",
      "raft",
      "server",
      "sqlite",
      "state",
      "storage-file",
      "storage-sqlite",
      "transport-tcp",
    ],
    testsMayImport: ["memory", "transport-nats"],
  },
  "packages/quorate": {
    mayImport: [
      "archive-directory",
      // This is an optional peer dependency. Packages that depend on `quorate` also declare it, but
      // only so that Yarn passes it through.
      "archive-s3",
      "client",
      "codec-msgpack",
      "contracts",
      "locks",
      "memory",
      "node",
      "raft",
      "server",
      "state",
      "storage-file",
      "transport-tcp",
    ],
    testsMayImport: ["codec-json", "conformance", "storage-sqlite", "transport-nats"],
  },
  "packages/sqlite": {
    mayImport: [
      "archive-s3",
      "contracts",
      "node",
      "raft",
      "quorate",
      "server",
      "state",
      "storage-file",
    ],
    testsMayImport: ["locks", "memory"],
  },
  "packages/better-sqlite3": {
    mayImport: ["archive-s3", "contracts", "locks", "sqlite", "storage-file"],
    testsMayImport: ["memory"],
  },
  // `create-quorate` writes its version ranges for these packages into new projects. All except
  // `contracts` are optional peers, so that it gets a new release whenever a range changes.
  "packages/create-quorate": {
    mayImport: ["cli", "conformance", "contracts", "quorate", "sqlite"],
  },
  "packages/simulator": {
    mayImport: ["core", "contracts", "node", "raft", "state"],
    testsMayImport: ["conformance", "linearizability"],
  },
  "apps/demo": {
    mayImport: [
      "archive-s3",
      "contracts",
      "cli",
      "client",
      "counter",
      "dashboard",
      "memory",
      "server",
      "sqlite",
      "transport-nats",
    ],
  },
  // The dashboard bundles its libraries into the page.
  "packages/dashboard": {
    mayImport: ["contracts"],
    bundles: ["preact", "rolldown"],
  },
  "apps/docs": {
    mayImport: ["core", "contracts", "dashboard", "server", "cli", "counter", "memory"],
  },
};

/**
 * Returns the allowed dependencies for the package in `folder`, or `undefined` if none have been
 * defined yet.
 */
export function arrowsOf(folder: string, packageNames: readonly string[]): Arrows | undefined {
  if (folder === "packages/transport-tcp") {
    return {
      mayImport: ["contracts", "connection"],
      testsMayImport: ["conformance", "memory"],
    };
  }
  if (/^packages\/(archive|storage|codec|transport)-/.test(folder)) return adapter;
  const composesEverything = /^(apps\/counter|examples|tooling\/.+)$/.test(folder);
  if (composesEverything) return { mayImport: packageNames };
  return table[folder];
}
