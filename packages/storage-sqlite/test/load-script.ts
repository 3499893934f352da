// A program that loads a log, prints a line, and exits without closing the log.

import { writeSync } from "node:fs";
import { join } from "node:path";
import { sqliteLogStorage } from "@quorate/storage-sqlite";

await sqliteLogStorage({ directory: join(...process.argv.slice(2)), sealAfterMs: 60_000 }).load();
writeSync(1, "loaded\n");
