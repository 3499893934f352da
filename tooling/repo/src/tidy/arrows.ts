// Which package may depend on which. These arrows are the design: a change here is a change of
// architecture. `.oxlintrc.json` adds which packages may use Node's modules, and that contracts
// takes only types from the core.

export interface Arrows {
  /** Packages of this workspace, by folder name, that the sources may import. */
  readonly mayImport: readonly string[];
  /** More packages that only the tests may import. */
  readonly testsMayImport?: readonly string[];
  /**
   * Development dependencies that the sources may import, because the build leaves no import of
   * them.
   */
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
      // An optional peer. The packages above declare it too, only to pass it on under Yarn.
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
  },
  // It writes its ranges of these packages into new projects. All but `contracts` are optional
  // peers, so that it is released when a range changes.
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
      "quorate",
      "server",
      "sqlite",
      "transport-nats",
    ],
  },
  // Its libraries are bundled into the page.
  "packages/dashboard": {
    mayImport: [],
    bundles: ["preact", "rolldown"],
  },
  "apps/docs": {
    mayImport: ["core", "contracts", "dashboard", "server", "cli", "counter", "memory"],
  },
};

/**
 * The arrows of the package in a folder; `undefined` if the folder has no place in the design yet.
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
