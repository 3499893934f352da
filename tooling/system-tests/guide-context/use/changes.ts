// The names that docs/use/changes.md leaves to its reader.
export declare const saved: string;
export declare function index(writes: unknown, cursor: string | undefined): Promise<void>;
