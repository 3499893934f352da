// The names that docs/tables/command-line.md leaves to its reader.
import { defineState, table } from "quorate";

export const sales = defineState({
  tables: { sales: table<number>("sales") },
  commands: { add: (_tables, _item: string) => 1 },
  queries: { get: ({ sales }, item: string) => sales.get(item) },
});
