// Declarations that the code samples in packages/sqlite/README.md assume exist.
export type Order = { readonly id: number; readonly item: string };
