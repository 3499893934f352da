// Runs the conformance suites, which every log storage and every snapshot store must pass.
// The suites list the cases that need more than this setup, such as crashes, with the reason.

import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, describe, test } from "node:test";
import { snapshotStoreConformance, logStorageConformance } from "@quorate/conformance";
import { journal } from "../src/index.ts";

const root = await mkdtemp(join(tmpdir(), "journal-"));
after(() => rm(root, { recursive: true }));
const newLocation = () => mkdtemp(join(root, "server-"));
const cannotLock = "this example takes no lock: give each node a directory of its own";

logStorageConformance(
  { describe, test },
  {
    name: "journalLogStorage",
    newLocation,
    open: (directory) => journal(directory).storage,
    supports: { durable: true },
    cannotLock,
  },
);

snapshotStoreConformance(
  { describe, test },
  {
    name: "journalSnapshotStore",
    newLocation,
    open: (directory) => journal(directory).snapshots.store,
    isDurable: true,
    cannotLock,
    // Lets the suite corrupt the file.
    files: {
      list: (directory) => readdir(directory),
      read: async (directory, name) => new Uint8Array(await readFile(join(directory, name))),
      write: (directory, name, bytes) => writeFile(join(directory, name), bytes),
      async copy(directory) {
        const copy = await newLocation();
        await cp(directory, copy, { recursive: true });
        return copy;
      },
    },
  },
);
