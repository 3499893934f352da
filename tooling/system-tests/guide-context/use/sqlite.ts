// The names that docs/use/sqlite.md leaves to its reader.
export declare const requestId: string;
