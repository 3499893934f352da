// Use the `quorate` package to replicate a poll across three nodes, with real sockets and disks.

import { defineState, start, table } from "quorate";

const poll = defineState({
  tables: { votes: table<number>("votes") },
  commands: {
    vote({ votes }, drink: string) {
      const count = (votes.get(drink) ?? 0) + 1;
      votes.set(drink, count);
      return count;
    },
  },
});

// In production, each node runs on its own host.
const peers = ["127.0.0.1:7101", "127.0.0.1:7102", "127.0.0.1:7103"];
const nodes = await Promise.all(
  peers.map((listen, n) => start({ state: { poll }, peers, listen, data: `data/poll-${n}` })),
);
for (const node of nodes) {
  await node.ready();
  console.log(await node.call.poll.vote("tea")); // 1, 2, 3, and 4, 5, 6 on the next run
}
await Promise.all(nodes.map((node) => node.close()));
