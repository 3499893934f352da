// A program that opens a directory, prints "open" or its error, and runs until it is killed.

import { sqliteLogStorage } from "@quorate/storage-sqlite";

try {
  await sqliteLogStorage({ directory: process.argv[2] ?? "" }).load();
  process.stdout.write("open\n");
  setInterval(() => {}, 60_000);
} catch (error) {
  process.stdout.write(`${error instanceof Error ? error.message : String(error)}\n`);
}
