// The code that Stryker mutates, and the tests that must catch the mutants. Paths and patterns
// begin at the workspace's root.

export type Target = {
  /** The folder with the sources. */
  readonly folder: string;
  /** A pattern that selects files of that folder. By default, all are mutated. */
  readonly files?: string;
  /** The files of that folder that only tests with threads or servers cover. */
  readonly omittedFiles?: string[];
  readonly tests: readonly string[];
  /** Test files that take too long to run for each mutant. */
  readonly omittedTests: readonly string[];
  /** Parts of the titles of single tests that take too long. */
  readonly omittedTitles: readonly string[];
};

export const targets: Readonly<Record<string, Target>> = {
  core: {
    folder: "packages/core/src",
    tests: ["packages/core/test/**/*.test.ts"],
    omittedTests: ["packages/core/test/**/*.search.test.ts"],
    omittedTitles: [
      "numbers that are possible, but that no correct server sends",
      "P23 a tail of ten thousand entries",
      "P83 does not cause an election every ten timeouts",
      "P83 waits twice as long after each failed offer",
      "offers again soon when the configuration has changed",
      "S30 every combination of the protections",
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
      "packages/node/test/calls/hard-commands.search.test.ts",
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
      "packages/raft/test/driver/{forwarded-proposals,results,removed-node}.test.ts",
    ],
    omittedTests: [],
    omittedTitles: [],
  },
};
