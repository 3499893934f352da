// Defines the test tiers. Each tier has its own file suffix, Vitest project and Turbo task.

export const tiers = [
  { name: "fast", suffix: ".test.ts", task: "test" },
  { name: "slow", suffix: ".slow.test.ts", task: "test:slow" },
  { name: "lint", suffix: ".lint.test.ts", task: "lint" },
  { name: "e2e", suffix: ".e2e.test.ts", task: "test:e2e" },
  { name: "search", suffix: ".search.test.ts", task: "test:search" },
  { name: "deep", suffix: ".deep.test.ts", task: "test:deep" },
  { name: "deploy", suffix: ".deploy.test.ts", task: "test:deploy" },
] as const;

export type Tier = (typeof tiers)[number];

/** Returns undefined if the file isn't a test. */
export function tierOfFile(path: string): Tier | undefined {
  return tiers.findLast(({ suffix }) => path.endsWith(suffix));
}

/** Returns undefined for tasks that don't run tests, such as `build`. */
export function tierOfTask(name: string | undefined): Tier | undefined {
  return tiers.find(({ task }) => task === name);
}

/** Returns the path of a tier's Vitest report, relative to the package. */
export function reportPath({ name }: Tier): string {
  return `reports/${name}.json`;
}
