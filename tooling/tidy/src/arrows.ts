// Which package may depend on which. These arrows are the design: a change here is a change of architecture.

export interface Arrows {
  /** Packages of this workspace, by folder name, that the sources may import. */
  readonly mayImport: readonly string[];
  /** More packages that only the tests may import. */
  readonly testsMayImport?: readonly string[];
  /** Of `mayImport`: packages of which only types may be imported. */
  readonly typesOnly?: readonly string[];
  /** Entry points of those packages from which values may be imported too. */
  readonly valuesFrom?: readonly string[];
  /** Development dependencies that the sources may import, because the build leaves no import of them. */
  readonly bundles?: readonly string[];
  /** How many libraries from outside the sources may depend on. */
  readonly outsideLibraries: number;
  /** Source files in which Node's own modules may be imported. */
  readonly nodeModulesIn: "all" | "none" | RegExp;
}

const adapter: Arrows = {
  mayImport: ["contracts"],
  testsMayImport: ["certificates"],
  outsideLibraries: 1,
  nodeModulesIn: "all",
};

const table: Readonly<Record<string, Arrows>> = {
  "packages/core": { mayImport: [], outsideLibraries: 0, nodeModulesIn: "none" },
  "packages/linearizability": { mayImport: [], outsideLibraries: 0, nodeModulesIn: /^src\/cli/ },
  // The fields of messages are declared once, next to their types. That entry point loads none of the rules of Raft.
  "packages/contracts": {
    mayImport: ["core"],
    typesOnly: ["core"],
    valuesFrom: ["@quorate/core/message-fields"],
    outsideLibraries: 0,
    nodeModulesIn: "none",
  },
  "packages/memory": { mayImport: ["contracts"], outsideLibraries: 0, nodeModulesIn: "none" },
  "packages/state": { mayImport: ["contracts"], outsideLibraries: 0, nodeModulesIn: "none" },
  "packages/locks": {
    mayImport: ["contracts", "state"],
    testsMayImport: ["node", "memory", "simulator", "linearizability"],
    outsideLibraries: 0,
    nodeModulesIn: "none",
  },
  "packages/node": {
    mayImport: ["core", "contracts", "state"],
    testsMayImport: ["memory"],
    outsideLibraries: Infinity,
    nodeModulesIn: "none",
  },
  // Its main entry runs in browsers.
  "packages/connection": {
    mayImport: ["contracts"],
    testsMayImport: ["certificates"],
    outsideLibraries: 0,
    nodeModulesIn: /^src\/certificates/,
  },
  "packages/client": {
    mayImport: ["contracts", "connection", "state"],
    testsMayImport: ["certificates"],
    outsideLibraries: Infinity,
    nodeModulesIn: "none",
  },
  "packages/server": {
    mayImport: ["contracts", "connection", "state", "node", "client", "dashboard"],
    testsMayImport: ["certificates", "memory"],
    outsideLibraries: 5,
    nodeModulesIn: "all",
  },
  // Its templates are compiled and run with its tests.
  "packages/create-quorate": {
    mayImport: ["contracts"],
    testsMayImport: ["codec-msgpack", "node", "server", "state", "storage-file", "transport-tcp"],
    outsideLibraries: 0,
    nodeModulesIn: "all",
  },
  "packages/simulator": {
    mayImport: ["core", "contracts", "node", "memory", "state"],
    testsMayImport: ["linearizability"],
    outsideLibraries: Infinity,
    nodeModulesIn: /^src\/cli/,
  },
  "apps/demo": {
    mayImport: ["contracts", "client", "counter", "dashboard", "memory", "transport-nats"],
    testsMayImport: ["programs"],
    outsideLibraries: Infinity,
    nodeModulesIn: "all",
  },
  // Its libraries are bundled into the page.
  "packages/dashboard": {
    mayImport: [],
    testsMayImport: ["programs"],
    bundles: ["preact", "rolldown"],
    outsideLibraries: 0,
    nodeModulesIn: /^src\/(bundle|document)/,
  },
  "apps/playground": {
    mayImport: ["contracts", "simulator", "dashboard"],
    testsMayImport: ["programs"],
    outsideLibraries: Infinity,
    nodeModulesIn: "none",
  },
};

/** The arrows of the package in a folder; `undefined` if the folder has no place in the design yet. */
export function arrowsOf(folder: string, packageNames: readonly string[]): Arrows | undefined {
  if (folder === "packages/transport-tcp") return { ...adapter, mayImport: ["contracts", "connection"] };
  if (/^packages\/(storage|codec|transport)-/.test(folder)) return adapter;
  const composesEverything = /^(apps\/counter|examples|tooling\/.+)$/.test(folder);
  if (composesEverything) return { mayImport: packageNames, outsideLibraries: Infinity, nodeModulesIn: "all" };
  return table[folder];
}
