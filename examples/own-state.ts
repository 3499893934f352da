// A minimal custom state: counters on a single node that survive a restart.

import { defineState, start, table } from "quorate";

const counters = defineState({
  tables: { counters: table<number>("counters") },
  commands: {
    add({ counters }, { name, by }: { name: string; by: number }) {
      const value = (counters.get(name) ?? 0) + by;
      counters.set(name, value);
      return value;
    },
  },
  queries: { get: ({ counters }, name: string) => counters.get(name) },
});

const node = await start({ state: { counters } });
console.log(await node.call.counters.add({ name: "hits", by: 1 })); // 1, then 2 after a restart
console.log(await node.read.counters.get("hits"));
await node.close();
