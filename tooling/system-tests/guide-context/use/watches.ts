// The names that docs/use/watches.md leaves to its reader.
export declare function showOffline(error: unknown): void;
