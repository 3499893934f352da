// Take a lock on a single node. In a cluster, the same code locks out all the other nodes too.

import { locks, start } from "quorate";

const node = await start({ state: { locks: locks.state }, data: "data/locks" });
const lock = await locks(node).acquire("import", { ttlMs: 10_000 });
console.log(await locks(node).tryAcquire("import")); // undefined, because the lock is held
await lock.release();
await node.close();
