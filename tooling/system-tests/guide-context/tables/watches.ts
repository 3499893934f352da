// Declarations that the code samples in docs/tables/watches.md assume exist.
export declare function showOffline(error: unknown): void;
