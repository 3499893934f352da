// The tiers of tests. A tier is a suffix of test files, a project of vitest, and a task of turbo.

export const tiers = [
  { name: "fast", suffix: ".test.ts", task: "test" },
  { name: "lint", suffix: ".lint.test.ts", task: "lint" },
  { name: "e2e", suffix: ".e2e.test.ts", task: "test:e2e" },
  { name: "search", suffix: ".search.test.ts", task: "test:search" },
  { name: "deep", suffix: ".deep.test.ts", task: "test:deep" },
  { name: "deploy", suffix: ".deploy.test.ts", task: "test:deploy" },
] as const;

export type Tier = (typeof tiers)[number];

/** Returns undefined for a file that is no test. */
export function tierOfFile(path: string): Tier | undefined {
  return tiers.findLast(({ suffix }) => path.endsWith(suffix));
}

/** Returns undefined for a task that runs no tier, such as `build`. */
export function tierOfTask(name: string | undefined): Tier | undefined {
  return tiers.find(({ task }) => task === name);
}

/** Returns the path of vitest's report within a package. */
export function reportPath({ name }: Tier): string {
  return `reports/${name}.json`;
}
