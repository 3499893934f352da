// Hold a lock on one node. In a cluster, the same calls exclude all other nodes.

import { locks, start } from "quorate";

const node = await start({ state: { locks: locks.state }, data: "data/locks" });
const lock = await locks(node).acquire("import", { ttlMs: 10_000 });
console.log(await locks(node).tryAcquire("import")); // undefined, because the lock is held
await lock.release();
await node.close();
