// The questions between the databases of two members.

/** The first byte of a question. See origin.ts, repair/page-question.ts and holder-watch.ts. */
export const questionTypes = { origin: 1, pages: 2, runId: 3 } as const;
