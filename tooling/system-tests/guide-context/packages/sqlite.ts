// The names that packages/sqlite/README.md leaves to its reader.
export type Order = { readonly id: number; readonly item: string };
