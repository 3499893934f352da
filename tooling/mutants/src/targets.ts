// The code that Stryker mutates, and the tests that must catch the mutants. Paths and patterns
// begin at the workspace's root.

export type Target = {
  /** The folder with the sources. */
  readonly folder: string;
  readonly tests: readonly string[];
  /** Tests that take too long to run for each mutant, or that run the code in another thread. */
  readonly omittedTests: readonly string[];
};

export const targets: Readonly<Record<string, Target>> = {
  core: {
    folder: "packages/core/src",
    tests: ["packages/core/test/**/*.test.ts"],
    omittedTests: [
      "packages/core/test/exhaustive/*",
      "packages/core/test/{chaos,long-run,soup}.test.ts",
      "packages/core/test/scenarios/partial-networks.test.ts",
    ],
  },
  effects: {
    folder: "packages/node/src/calls",
    tests: [
      "packages/node/test/{calls,migrations,restore,state}/**/*.test.ts",
      "packages/node/test/state-node.test.ts",
    ],
    omittedTests: [
      "packages/node/test/calls/hard-commands.test.ts",
      "packages/node/test/state/memory.test.ts",
    ],
  },
};
