// Lists the code that Stryker mutates and the tests that are expected to catch the mutants. Paths
// and patterns are relative to the workspace root.

export type Target = {
  /** The directory that contains the source files. */
  readonly folder: string;
  /** A glob for the files in `folder` to mutate. Defaults to all of them. */
  readonly files?: string;
  /**
   * Files in `folder` to skip, because they're only covered by tests that use threads or servers.
   */
  readonly omittedFiles?: string[];
  readonly tests: readonly string[];
  /** Test files that are too slow to run for every mutant. */
  readonly omittedTests: readonly string[];
  /** Title substrings of individual tests that are too slow to run for every mutant. */
  readonly omittedTitles: readonly string[];
};

export const targets: Readonly<Record<string, Target>> = {
  core: {
    folder: "packages/core/src",
    tests: ["packages/core/test/**/*.test.ts"],
    omittedTests: ["packages/core/test/**/*.search.test.ts"],
    omittedTitles: [
      "well-formed values that no correct server would send",
      "P23 skipping 10,000 conflicting entries",
      "P83 doesn't force an election every ten timeouts",
      "P83 doubles its wait after each failed transfer",
      "retries a transfer sooner after a configuration change",
      "S30 every combination of pre-vote, leader lease and CheckQuorum",
    ],
  },
  effects: {
    folder: "packages/node/src/calls",
    omittedFiles: ["callers/leader-spans.ts", "poison-guard/query-guard.ts"],
    tests: [
      "packages/node/test/{calls,migrations,state}/**/*.test.ts",
      "packages/node/test/state-node.test.ts",
    ],
    omittedTests: [
      "packages/node/test/calls/hard-commands.slow.test.ts",
      "packages/node/test/state/memory.test.ts",
    ],
    omittedTitles: [
      "an endless loop in a retry",
      "steps take effect once and in order, with concurrent callers",
      "a copy in parts is the table of one moment",
      "an open watch does not keep a node in memory",
    ],
  },
  forwarding: {
    folder: "packages/raft/src/calls",
    files: "{forwarded-proposals,bundle-server,sent-commands}.ts",
    tests: [
      "packages/raft/test/{calls,combined}/forward*.test.ts",
      "packages/raft/test/driver/{forwarded-proposals.slow,results,removed-node}.test.ts",
    ],
    omittedTests: [],
    omittedTitles: [],
  },
  standby: {
    folder: "packages/better-sqlite3/src/node-thread",
    files: "{standby,active-role,vacancy}.ts",
    tests: ["packages/better-sqlite3/test/standby/*.test.ts"],
    omittedTests: ["**/*.search.test.ts"],
    omittedTitles: [],
  },
  hangs: {
    folder: "packages/better-sqlite3/src/hangs",
    files: "hang-watch.ts",
    tests: ["packages/better-sqlite3/test/hangs/hang-watch.test.ts"],
    omittedTests: [],
    omittedTitles: [],
  },
  fence: {
    folder: "packages/sqlite/src",
    files: "{engine/fence,start/restart-check}.ts",
    tests: ["packages/better-sqlite3/test/standby/*.test.ts"],
    omittedTests: ["**/*.search.test.ts"],
    omittedTitles: [],
  },
  witness: {
    folder: "packages/raft/src/witness",
    tests: [
      "packages/raft/test/witness/scripted/*.test.ts",
      "packages/raft/test/witness/partner.test.ts",
    ],
    omittedTests: [],
    omittedTitles: [],
  },
  pauses: {
    folder: "packages/raft/src",
    files: "{loop/pauses,snapshots/blocking}.ts",
    tests: [
      "packages/raft/test/driver/pauses.slow.test.ts",
      "packages/raft/test/snapshots/pause-estimates.test.ts",
    ],
    omittedTests: [],
    omittedTitles: [],
  },
  "lost-files": {
    folder: "packages",
    files:
      "{raft/src/loop/{lost-files,log-work},contracts/src/adapter-kit/store-files," +
      "storage-file/src/disk/tracked-files}.ts",
    tests: [
      "packages/raft/test/driver/{lost-files,log-work,space,writes-in-flight}.test.ts",
      "packages/contracts/test/adapter-kit/store-files.test.ts",
      "packages/storage-file/test/lost-files.test.ts",
    ],
    omittedTests: [],
    omittedTitles: [],
  },
};
