// Declarations that the code samples in docs/sqlite/tools.md assume exist.
export type Tables = { orders: { id: number; item: string } };
