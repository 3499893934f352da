// The names that docs/sqlite/tools.md leaves to its reader.
export type Tables = { orders: { id: number; item: string } };
