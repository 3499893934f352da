// How a start and a recovery treat a data directory that a peer has recognized as an older copy.

import { join } from "node:path";
import { sampleService } from "@quorate/server/fixtures";
import { eventually } from "@quorate/testkit/eventually";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import { type StorageType, storesIn } from "../../src/offline/storages.ts";
import { startServer } from "../../src/service/server.ts";
import { adapters } from "../support/adapters.ts";
import { run } from "../support/run.ts";

/** Starts a cluster of one and closes it again. */
async function startOn(data: string, storage: object, cluster = "demo"): Promise<void> {
  const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
  const listen = { peer: "127.0.0.1:0", http: "127.0.0.1:0" };
  const config = checkConfig({ cluster, id: "n1", data, members, listen, storage }, "test", {
    adapters,
  });
  await using server = await startServer(sampleService, config, { write: () => {} });
  // A node that closes before its first entry leaves an empty store.
  await eventually(
    "n1 is ready",
    async () => (await fetch(`${server.url}/readyz`)).ok || undefined,
  );
}

/** Stores the rejection as a node does: it closes the storage without waiting for the write. */
async function rejectedDirectory(type: StorageType): Promise<string> {
  const parent = temporaryDirectory();
  const data = join(parent, "n1");
  await startOn(data, { type });
  await using stores = storesIn(type, data);
  const { metadata = "" } = await stores.storage.load();
  void stores.storage.writeMetadata(
    JSON.stringify({
      ...JSON.parse(metadata),
      rejection: { nodeId: "n1", peer: "n2", writesMayBeLost: false },
    }),
  );
  return data;
}

test("a start on a rejected copy names the remedy, and does not suggest a search for corruption", async () => {
  await expect(startOn(await rejectedDirectory("file"), { type: "file" })).rejects.toMatchObject({
    code: "QUORATE_STORE_OUTDATED",
    hint: expect.stringMatching(/^(?!.*(verify|corruption)).*move the directory aside/),
  });
});

test.each(["file", "sqlite"] as const)(
  "a new cluster can be recovered from a rejected copy (%s)",
  async (type) => {
    const data = await rejectedDirectory(type);
    const flags = `--data ${data} --into ${data}-new --cluster second --id n1 --yes`;
    expect(await run(["recover", ...flags.split(" ")], {})).toMatchObject({ exitCode: 0 });
    await expect(startOn(`${data}-new`, { type }, "second")).resolves.toBeUndefined();
  },
);
