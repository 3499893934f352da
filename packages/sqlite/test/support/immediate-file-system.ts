// Real files, with operations that end at once and never sync. Work in the thread pool would end at
// a moment that virtual time does not control.

import * as fs from "node:fs";
import type { FileSystem, OpenFile } from "@quorate/storage-file/internal";

export const immediateFileSystem: FileSystem = {
  async open(path, mode) {
    const flags = { read: "r", write: "r+", writeThrough: "r+", create: "w+" };
    return fileOf(fs.openSync(path, flags[mode]));
  },
  list: async (directory) => fs.readdirSync(directory),
  makeDirectory: async (path) => void fs.mkdirSync(path, { recursive: true }),
  rename: async ({ from, to }) => fs.renameSync(from, to),
  remove: async (path) => fs.unlinkSync(path),
  syncDirectory: async () => {},
  lock: () => Promise.reject(new Error("the store of a database takes no lock")),
  holder: async () => undefined,
};

function fileOf(descriptor: number): OpenFile {
  let isClosed = false;
  return {
    read: async (target, position) => fs.readSync(descriptor, target, { position }),
    write: async (bytes, position) =>
      void fs.writeSync(descriptor, bytes, 0, bytes.length, position),
    truncate: async (sizeBytes) => fs.ftruncateSync(descriptor, sizeBytes),
    datasync: async () => {},
    sync: async () => {},
    sizeBytes: async () => fs.fstatSync(descriptor).size,
    async close() {
      if (!isClosed) fs.closeSync(descriptor);
      isClosed = true;
    },
  };
}
