// The names that docs/tables/changes.md leaves to its reader.
export declare const saved: string;
export declare function index(writes: unknown, cursor: string | undefined): Promise<void>;
