// A map that three processes replicate, with files and TCP. Start this file three times, with the
// argument a, b or c.

import { defineState, table } from "@quorate/state";
import { start } from "quorate";

const map = defineState({
  tables: { values: table<string>("values") },
  commands: {
    set: ({ values }, { key, value }: { key: string; value: string }) => values.set(key, value),
  },
  queries: { all: ({ values }) => Object.fromEntries(values.entries()) },
});

// Further arguments replace the addresses of the three nodes.
const [id = "a", ...addresses] = process.argv.slice(2);
const [a = "127.0.0.1:7101", b = "127.0.0.1:7102", c = "127.0.0.1:7103"] = addresses;
const node = await start({ state: { map }, id, members: { a, b, c }, data: `data/${id}` });
await node.ready();
await node.call.map.set({ key: id, value: "started" });
for await (const all of node.watch.map.all()) console.log(id, "has", JSON.stringify(all));
