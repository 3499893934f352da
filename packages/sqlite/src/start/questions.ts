// The questions between the databases of two members.

/** The first byte of a question. `respond` of database-engine.ts leads to the file of each type. */
export const questionTypes = { origin: 1, pages: 2, runId: 3, space: 4 } as const;
