// Runs the conformance suites that every log storage and snapshot store must pass. The end of their
// output lists anything that they couldn't check and explains how to check it.

import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { after, describe, test } from "node:test";
import {
  logStorageConformance,
  snapshotStoreConformance,
  type StoreFiles,
} from "@quorate/conformance";
import { module, openLog, openSnapshots } from "./open.ts";

const root = await mkdtemp(join(tmpdir(), "journal-"));
after(() => rm(root, { recursive: true }));
const newLocation = () => mkdtemp(join(root, "node-"));

/**
 * Gives the suites access to your files so that they can test corruption detection and the marker
 * file. Some databases, such as LevelDB, silently discard a corrupted log. If your adapter can't
 * detect that, remove `files` below and document the risk in your README.
 */
const files: StoreFiles<string> = {
  async list(directory) {
    const found = await readdir(directory, { recursive: true, withFileTypes: true });
    const paths = found.filter((one) => one.isFile()).map((one) => join(one.parentPath, one.name));
    return paths.map((path) => relative(directory, path));
  },
  read: async (directory, name) => new Uint8Array(await readFile(join(directory, name))),
  write: (directory, name, bytes) => writeFile(join(directory, name), bytes),
  async copy(directory) {
    const copy = await newLocation();
    await cp(directory, copy, { recursive: true });
    return copy;
  },
};

logStorageConformance(
  { describe, test, after },
  {
    name: "journalLogStorage",
    newLocation,
    open: openLog,
    module,
    supports: { durable: true },
    files,
  },
);

snapshotStoreConformance(
  { describe, test, after },
  { name: "journalSnapshotStore", newLocation, open: openSnapshots, module, files },
);
