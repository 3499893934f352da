// The names that docs/use/sqlite-tools.md leaves to its reader.
export type Tables = { orders: { id: number; item: string } };
