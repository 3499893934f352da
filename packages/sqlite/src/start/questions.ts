// The questions between the databases of two members.

/** The first byte of a question. See origin.ts and repair/page-question.ts. */
export const questionTypes = { origin: 1, pages: 2 } as const;
