// The output and the exit codes of the commands that inspect the directory of a stopped node.

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { LogStorage } from "@quorate/contracts";
import { FakeService } from "@quorate/server/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import { type StorageType, storesIn } from "../../src/offline/storages.ts";
import { run } from "../support/run.ts";

let directory: string;

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), "quorate-disk-"));
  const { storage, snapshots } = storesOn(directory);
  await storage.load();
  await storage.initialise({
    clusterName: "demo",
    nodeId: "n1",
    incarnation: "0a1b",
  });
  await storage.writeMetadata(
    JSON.stringify({ clusterId: "c1", owner: "quorate", incarnation: "0a1b" }),
  );
  for (let index = 1; index <= 20; index += 1) await append(storage, index);
  await snapshots.load();
  const writer = await snapshots.create({
    clusterId: "c1",
    index: 5,
    term: 1,
    configuration: { voters: ["n1", "n2"], learners: [] },
  });
  await writer.write(Buffer.from("the state"));
  await writer.commit();
  await storage.compact({ index: 5, term: 1 });
  await storage.close();
  await snapshots.close();
});

function storesOn(data: string): ReturnType<typeof storesIn> {
  const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
  const { config } = checkConfig({ cluster: "demo", id: "n1", data, members }, "test");
  onTestFinished(() => rmSync(data, { recursive: true, force: true }));
  return storesIn(config.storage.type as StorageType, config.data);
}

async function append(storage: LogStorage, index: number): Promise<void> {
  const data = new TextEncoder().encode(`entry ${index}`);
  await storage.write({
    hardState: { term: 1, votedFor: "n1" },
    entries: [{ index, term: 1, kind: "command", data }],
  });
}

/** Overwrites three bytes of entry 12, in the middle of the log. */
function corrupt(): { readonly file: string } {
  const file = join(directory, "segment-0000000001.log");
  const bytes = readFileSync(file);
  bytes.write("rot", bytes.indexOf("entry 12"));
  writeFileSync(file, bytes);
  return { file };
}

describe("log show", () => {
  test("prints the node of the log, its range and its last entries", async () => {
    const { exitCode, stdout } = await run(["log", "show", directory], {});
    expect(exitCode).toBe(0);
    expect(stdout).toContain('node "n1" in cluster "demo", incarnation 0a1b');
    expect(stdout).toContain("cluster ID  c1");
    expect(stdout).toContain("6 to 20, ending in term 1; compacted through entry 5 (term 1)");
    expect(
      stdout.split("\n").filter((line) => line.includes("segment-0000000001.log+")),
    ).toHaveLength(10);
    expect(stdout).toMatch(
      /20 {2}term 1 +command +8 bytes {2}segment-0000000001\.log\+\d+ {2}entry 20\n$/,
    );
  });

  test("prints the entries of a range as JSON lines after the report", async () => {
    const { stdout } = await run(
      ["log", "show", directory, "--from", "7", "--to", "8", "-o", "json"],
      {},
    );
    const [report, ...entries] = stdout
      .trimEnd()
      .split("\n")
      .map((line): unknown => JSON.parse(line));
    expect(report).toMatchObject({
      schemaVersion: 1,
      last: { index: 20, term: 1 },
      base: { index: 5 },
    });
    expect(entries).toMatchObject([
      {
        index: 7,
        term: 1,
        kind: "command",
        bytes: 7,
        data: Buffer.from("entry 7").toString("base64"),
      },
      { index: 8, offset: expect.any(Number) },
    ]);
  });

  test("prints the entries before the corruption, and exits with 1", async () => {
    corrupt();
    const { exitCode, stdout } = await run(["log", "show", directory], {});
    expect(exitCode).toBe(1);
    expect(stdout).toContain("QUORATE_LOG_CORRUPT in");
    expect(stdout).toMatch(/readable +1 to 11/);
    expect(stdout).toMatch(/entry 11\n$/);
  });
});

describe("log verify", () => {
  test("reports an intact directory, and exits with 0", async () => {
    const before = readdirSync(directory);
    await expect(run(["log", "verify", directory], {})).resolves.toMatchObject({
      exitCode: 0,
      stdout: `${directory}: intact (snapshot 5, then entries 6 to 20, term 1)\n  cluster ID  c1\n`,
    });
    expect(readdirSync(directory)).toEqual(before);
  });

  test("names file, offset, meaning and remedy of corruption, and exits with 1", async () => {
    const { file } = corrupt();
    const { exitCode, stdout } = await run(["log", "verify", directory], {});
    expect(exitCode).toBe(1);
    expect(stdout).toContain(`QUORATE_LOG_CORRUPT in ${file}, offset `);
    expect(stdout).toMatch(/expected +batch \d+\n {2}found .*\n {2}meaning .*\n {2}hint /);
    const json = await run(["log", "verify", directory, "-o", "json"], {});
    expect(JSON.parse(json.stdout)).toMatchObject({
      intact: false,
      problems: [{ file, offset: expect.any(Number) }],
    });
  });

  test("reports a missing snapshot that the log needs", async () => {
    rmSync(join(directory, "snapshot-0000000000000005.bin"));
    const { exitCode, stdout } = await run(["log", "verify", directory], {});
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(/log starts after entry 5 .* there are no snapshots/);
  });

  test("reports a snapshot and a log of different clusters", async () => {
    const { storage } = storesOn(directory);
    await storage.load();
    await storage.writeMetadata(JSON.stringify({ clusterId: "c2", incarnation: "0a1b" }));
    await storage.close();
    const { exitCode, stdout } = await run(["log", "verify", directory], {});
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(/QUORATE_CLUSTER_MISMATCH in .*\.bin\n.*cluster c1, .*cluster c2/);
  });

  test.each([
    ["metadata.bin", "is missing", (file: string) => rmSync(file)],
    ["metadata.bin", "is corrupted", (file: string) => writeFileSync(file, "rot")],
    ["raft-log.file", "is missing", (file: string) => rmSync(file)],
  ])("reports that %s %s, which prevents a start", async (name, _, spoil) => {
    spoil(join(directory, name));
    const { exitCode, stdout } = await run(["log", "verify", directory], {});
    expect(exitCode).toBe(1);
    expect(stdout).toContain("QUORATE_LOG_CORRUPT");
  });

  test("rejects a directory that a node has open", async () => {
    const { storage } = storesOn(directory);
    await storage.load();
    const { exitCode, stderr } = await run(["log", "verify", directory], {});
    await storage.close();
    expect(exitCode).not.toBe(0);
    expect(stderr).toContain("QUORATE_DATA_LOCKED");
  });

  test.each([
    [["log", "verify"]],
    [["log", "verify", "/nowhere/at/all"]],
    [["log", "verify", tmpdir()]],
    [["log", "show", tmpdir(), "--from", "0"]],
  ])("exits with 2 after a usage error: %j", async (argv) => {
    await expect(run(argv, {})).resolves.toMatchObject({ exitCode: 2, stdout: "" });
  });

  test("rejects a directory of SQLite, instead of reporting no snapshots", async () => {
    const other = temporaryDirectory();
    writeFileSync(join(other, "raft-log.sqlite"), "");
    const { exitCode, stderr } = await run(["log", "verify", other], {});
    expect(exitCode).toBe(2);
    expect(stderr).toContain("contains SQLite databases");
  });

  test("names a corrupted snapshot, and exits with 1", async () => {
    const file = join(directory, "snapshot-0000000000000005.bin");
    const bytes = readFileSync(file);
    bytes.write("THE", bytes.indexOf("the state"));
    writeFileSync(file, bytes);
    const { exitCode, stdout } = await run(["log", "verify", directory], {});
    expect(exitCode).toBe(1);
    expect(stdout).toContain(`QUORATE_SNAPSHOT_CORRUPT in ${file}, offset `);
  });
});

describe("snapshot inspect", () => {
  test("verifies a saved snapshot, and reports its corruption", async () => {
    const service = new FakeService();
    const chunks = async function* (): AsyncIterable<Uint8Array> {
      yield Buffer.from("state!");
    };
    const details = {
      clusterId: "c1",
      index: 8,
      term: 2,
      configuration: { voters: ["n1"], learners: ["n4"] },
      sizeBytes: 6,
    };
    service.snapshot = { snapshot: { ...details, checksum: crc32("state!") }, chunks };
    const file = join(directory, "backup.quorate");
    const saved = await run(["snapshot", "save", file], { "127.0.0.1:8101": service });
    expect(saved.stdout).toContain("cluster 5f0c2a9e41d7b386 at index 8");
    const { exitCode, stdout } = await run(["snapshot", "inspect", file], {});
    expect(exitCode).toBe(0);
    expect(stdout).toContain('backup.quorate  saved from node "n1" in cluster "demo"');
    expect(stdout).toContain("entry 8 (term 2), 6 bytes");
    expect(stdout).toContain("voters n1; learners n4");
    expect(stdout).toContain("cluster ID  c1");
    const json = await run(["snapshot", "inspect", file, "-o", "json"], {});
    expect(JSON.parse(json.stdout)).toMatchObject({ schemaVersion: 1, index: 8, cluster: "demo" });
    writeFileSync(file, readFileSync(file, "utf8").replace("state!", "State!"));
    const changed = await run(["snapshot", "inspect", file], {});
    expect(changed).toMatchObject({ exitCode: 1, stdout: "" });
    expect(changed.stderr).toMatch(
      /QUORATE_SNAPSHOT_CORRUPT: .*expected checksum [0-9a-f]{8}, found [0-9a-f]{8}/,
    );
  });
});

test("recover prints the id of the old cluster in its plan, and both ids at its end", async () => {
  const into = join(directory, "new");
  const flags = ["--data", directory, "--into", into, "--id", "n1", "--cluster", "other"];
  const { stdout, stderr } = await run(["recover", ...flags, "--yes"], {});
  expect(stderr).toContain("cluster ID c1");
  const [, clusterId] = /cluster ID has changed from c1 to (\w+)\./.exec(stdout) ?? [];
  const verified = await run(["log", "verify", into], {});
  expect(verified).toMatchObject({ exitCode: 0 });
  expect(verified.stdout).toContain(`cluster ID  ${clusterId}`);
});

test("recover calls nodes with random ids by their names", async () => {
  const id = "5f0c2a9e41d7b386";
  const records = [{ id, address: JSON.stringify({ peer: "10.0.0.2:7100", name: "web-2" }) }];
  const configuration = { voters: ["n1", id], learners: [], records };
  const { snapshots } = storesOn(directory);
  await snapshots.load();
  const writer = await snapshots.create({ clusterId: "c1", index: 6, term: 1, configuration });
  await writer.commit();
  await snapshots.close();

  const flags = ["--data", directory, "--into", join(directory, "new")];
  const { stderr } = await run(["recover", ...flags], {});
  expect(stderr).toContain("can still start a majority of n1, web-2,");
  expect(stderr).toMatch(/"web-2" may have been running alone.* ALL WRITES .* LOST/);
  expect(stderr).toContain("Never start web-2 with");
});
