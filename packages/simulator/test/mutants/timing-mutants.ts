// Mistakes that show only on slow disks or links. Thesis 3.9.
import type { Mutant } from "./mutant.ts";

export const timingMutants: readonly Mutant[] = [
  {
    name: "keeps its election timeout however slow the votes are",
    isFast: true,
    edits: [
      {
        file: "additions/election-backoff.ts",
        find: "const MAX_BACKOFF_MS = 30_000;",
        replace: "const MAX_BACKOFF_MS = 0;",
      },
    ],
  },
];
