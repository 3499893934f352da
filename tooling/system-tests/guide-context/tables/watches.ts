// The names that docs/tables/watches.md leaves to its reader.
export declare function showOffline(error: unknown): void;
