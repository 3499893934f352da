// The names that docs/use/authorization.md leaves to its reader.
export declare const sessions: { userOf(cookie: string | null): { id: string } | undefined };
