// A program that counts to 20 in the state of examples/own-state.ts, with a snapshot after each
// step. It then prints a line, and runs until it is killed.

import { defineState, start, table } from "../../src/index.ts";

const counters = defineState({
  tables: { counters: table<number>("counters") },
  commands: {
    set({ counters }, value: number) {
      counters.set("hits", value);
    },
  },
});

const node = await start({ state: { counters } });
for (let value = 1; value <= 20; value += 1) {
  await node.call.counters.set(value);
  await node.takeSnapshot();
}
console.log("holding");
setInterval(() => {}, 60_000);
