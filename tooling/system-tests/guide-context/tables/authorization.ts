// Declarations that the code samples in docs/tables/authorization.md assume exist.
export declare const sessions: { userOf(cookie: string | null): { id: string } | undefined };
