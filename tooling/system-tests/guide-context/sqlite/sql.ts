// Declarations that the code samples in docs/sqlite/sql.md assume exist.
export declare const requestId: string;
