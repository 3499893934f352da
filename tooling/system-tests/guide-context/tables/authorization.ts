// The names that docs/tables/authorization.md leaves to its reader.
export declare const sessions: { userOf(cookie: string | null): { id: string } | undefined };
