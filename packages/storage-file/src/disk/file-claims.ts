// Implements lock claims on Windows, where Node.js can't create sockets in the file system. Each
// claim is an empty file that its owner keeps open in exclusive mode.

import { constants } from "node:fs";
import { open, readFile } from "node:fs/promises";
import { codeOf } from "@quorate/contracts";
import { type Claims, removeClaimFile } from "./claims.ts";

/** A libuv flag that makes any other attempt to open the file fail with `EBUSY`. */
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
      // A file can't tell us whether its owner actually holds the lock, so report `announced`,
      // which makes the caller retry for a while.
      return codeOf(error) === "ENOENT" ? "dead" : "announced";
    }
  },
};
