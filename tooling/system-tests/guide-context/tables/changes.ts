// Declarations that the code samples in docs/tables/changes.md assume exist.
export declare const saved: string;
export declare function index(writes: unknown, cursor: string | undefined): Promise<void>;
