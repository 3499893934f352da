// A map replicated across three processes, using files and TCP. Run this file three times, passing
// a, b or c as the argument.

import { defineState, table } from "@quorate/state";
import { start } from "quorate";

const map = defineState({
  tables: { values: table<string>("values") },
  commands: {
    set: ({ values }, { key, value }: { key: string; value: string }) => values.set(key, value),
  },
  queries: { all: ({ values }) => Object.fromEntries(values.entries()) },
});

// Any extra arguments override the three nodes' addresses.
const [id = "a", ...addresses] = process.argv.slice(2);
const [a = "127.0.0.1:7101", b = "127.0.0.1:7102", c = "127.0.0.1:7103"] = addresses;
const node = await start({ state: { map }, id, members: { a, b, c }, data: `data/${id}` });
await node.ready();
await node.call.map.set({ key: id, value: "started" });
for await (const all of node.watch.map.all()) console.log(id, "has", JSON.stringify(all));
