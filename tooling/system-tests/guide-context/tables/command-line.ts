// Declarations that the code samples in docs/tables/command-line.md assume exist.
import { defineState, table } from "quorate";

export const sales = defineState({
  tables: { sales: table<number>("sales") },
  commands: { add: (_tables, _item: string) => 1 },
  queries: { get: ({ sales }, item: string) => sales.get(item) },
});
