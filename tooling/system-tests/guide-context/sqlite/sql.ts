// The names that docs/sqlite/sql.md leaves to its reader.
export declare const requestId: string;
