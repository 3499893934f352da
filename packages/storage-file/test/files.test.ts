// `files(directory)` keeps the log and the snapshots of a server in one directory.
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { files } from "../src/index.ts";

test("a directory keeps the log and the snapshots of a node", async () => {
  const { storage, snapshots } = files(temporaryDirectory());
  await storage.load();
  await snapshots.store.load();
  await storage.write({ hardState: { term: 1, votedFor: "a" }, entries: [] });
  const writer = await snapshots.store.create({
    clusterId: "c1",
    index: 1,
    term: 1,
    configuration: { voters: ["a"], learners: [] },
  });
  await writer.write(new Uint8Array([1, 2, 3]));
  expect(await writer.commit()).toMatchObject({ index: 1, sizeBytes: 3 });
  await snapshots.store.close();
  await storage.close();
});
