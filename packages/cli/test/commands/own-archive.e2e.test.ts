// A node writes to an archive from the adapter table, and the offline commands read it back.

import { join } from "node:path";
import { memoryArchive } from "@quorate/memory";
import { sampleService } from "@quorate/server/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { type Adapters, defaultAdapters } from "../../src/adapters.ts";
import { checkConfig } from "../../src/config/check.ts";
import { startServer } from "../../src/service/server.ts";
import { runProgram, sampleProgram } from "../support/run.ts";

const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
const listen = { peer: "127.0.0.1:0", http: "127.0.0.1:0" };

test("an archive from the adapter table can be written, verified and restored", async () => {
  const [used, other] = [new Map<string, Uint8Array>(), new Map<string, Uint8Array>()];
  const archives = { used: () => memoryArchive(used), other: () => memoryArchive(other) };
  const adapters: Adapters = { ...defaultAdapters, archives };
  const program = { ...sampleProgram, adapters };
  const start = async (data: string) => {
    const config = { id: "n1", data, members, listen, archive: "used://shop", archiveKey: "none" };
    const checked = checkConfig(config, "test", { adapters });
    return startServer(sampleService, checked, { write: () => {} });
  };
  const call = (url: string, ...argv: string[]) =>
    runProgram(program, argv, { env: { QUORATE_ENDPOINTS: url }, fetch });

  await using old = await start(temporaryDirectory());
  expect(await call(old.url, "counter", "add", "hits")).toMatchObject({ exitCode: 0 });
  await old.close();

  const verified = await runProgram(program, ["archive", "verify", "used://shop"]);
  expect(verified).toMatchObject({ exitCode: 0 });
  const listed = await runProgram(program, ["archive", "list", "other://shop", "-o", "json"]);
  expect(JSON.parse(listed.stdout)).toMatchObject({ clusters: [] });
  const data = join(temporaryDirectory(), "restored");
  const env = { QUORATE_ARCHIVE: "used://shop" };
  const restored = await runProgram(program, ["restore", "--data", data, "--id", "n1"], { env });
  expect(restored).toMatchObject({ exitCode: 0 });

  await using server = await start(data);
  expect((await call(server.url, "counter", "add", "hits")).stdout).toMatch(/\b2\b/);
});
