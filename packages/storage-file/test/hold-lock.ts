// A program that opens a directory, prints "open" or the error's code, and runs until it is killed.

import { codeOf } from "@quorate/contracts";
import { fileLogStorage } from "@quorate/storage-file";

const storage = fileLogStorage({ directory: process.argv[2] ?? "", segmentBytes: 64 * 1024 });
try {
  await storage.load();
  process.stdout.write("open\n");
  setInterval(() => {}, 60_000);
} catch (error) {
  process.stdout.write(
    `${codeOf(error)}: ${error instanceof Error ? error.message : String(error)}\n`,
  );
}
