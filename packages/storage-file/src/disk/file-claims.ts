// The claims of the directory lock on Windows, where Node has no sockets in directories. A claim is
// an empty file that its process keeps open without sharing it.

import { constants } from "node:fs";
import { open, readFile } from "node:fs/promises";
import { codeOf } from "@quorate/contracts";
import { type Claims, removeClaimFile } from "./claims.ts";

/** With this flag of libuv, every other attempt to open the file fails with `EBUSY`. */
const UV_FS_O_EXLOCK = 0x10000000;

export const fileClaims: Claims = {
  ending: "lock",
  async create(path) {
    const flags = constants.O_RDWR | constants.O_CREAT | constants.O_EXCL | UV_FS_O_EXLOCK;
    const file = await open(path, flags);
    return {
      async remove() {
        await file.close();
        await removeClaimFile(path);
      },
    };
  },
  async probe(path) {
    try {
      await readFile(path);
      return "dead";
    } catch (error) {
      // A file cannot report whether its process has the lock, so a rival retries for a while.
      return codeOf(error) === "ENOENT" ? "dead" : "announced";
    }
  },
};
