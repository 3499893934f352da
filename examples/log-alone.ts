// Use one package alone: the file storage as a write-ahead log, without a node or a network.

import { fileLogStorage } from "@quorate/storage-file";

const storage = fileLogStorage({ directory: "data/log" });
const { log } = await storage.load(); // verifies checksums, and recovers after a crash
const index = log.lastIndex + 1;
const data = new TextEncoder().encode("hello");
await storage.write({ entries: [{ index, term: 1, kind: "command", data }] }); // synced to disk
console.log(index); // 1, and 2 after a restart
await storage.close();
