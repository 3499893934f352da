// A node with corrupted files: when it stops, when it sets the files aside, and what it reports.

import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { QuorateError } from "@quorate/contracts";
import { pino } from "pino";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import type { Config } from "../../src/config/types.ts";
import { isCorruption, startOrRebuild } from "../../src/service/rebuild.ts";

const logger = pino({ level: "silent" });
const corruption = new QuorateError({
  code: "QUORATE_LOG_CORRUPT",
  message: "a segment is corrupted",
  hint: "do something",
});
const files = [
  "hard-state.bin",
  "raft-log.file",
  "segment-0000000001.log",
  "snapshot-0000000000000007.bin",
  "raft-log.sqlite-wal",
];

let data: string;

beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), "quorate-rebuild-"));
  for (const name of [...files, "notes.txt"]) writeFileSync(join(data, name), name);
  return () => rmSync(data, { recursive: true, force: true });
});

function configWith(onCorruption: "halt" | "rebuild", http: string): Config {
  const members = {
    n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" },
    n2: { peer: "127.0.0.1:7102", http },
    n3: { peer: "127.0.0.1:7103", http: "127.0.0.1:1" },
  };
  return checkConfig(
    { cluster: "demo", id: "n1", data, members, storage: { onCorruption } },
    "test",
  ).config;
}

/** A start that fails with this error as long as the identity is there. */
function startThatFailsWith(error: Error): () => Promise<string> {
  return async () => {
    if (existsSync(join(data, "raft-log.file"))) throw error;
    return "running";
  };
}

/** Another member that responds to `/readyz` with this status code, on a port of its own. */
async function memberThatResponds(status: number): Promise<string> {
  const server = createServer(({ url }, response) =>
    response.writeHead(url === "/readyz?writes=optional" ? status : 401).end(),
  );
  await new Promise<void>((done) => {
    server.listen(0, "127.0.0.1", done);
  });
  onTestFinished(() => void server.close());
  const address = server.address();
  return `127.0.0.1:${typeof address === "object" && address !== null ? address.port : 0}`;
}

async function rebuild(
  onCorruption: "halt" | "rebuild",
  { status, error = corruption }: { readonly status: number; readonly error?: Error },
): Promise<string> {
  const config = configWith(onCorruption, await memberThatResponds(status));
  const context = { config, logger, leaderWithinMs: 0 };
  return startOrRebuild(context, startThatFailsWith(error));
}

const hasLeader = 200;

describe("a node whose files are corrupted", () => {
  test("stops, changes nothing and names the remedy by default", async () => {
    await expect(rebuild("halt", { status: hasLeader })).rejects.toMatchObject({
      code: "QUORATE_LOG_CORRUPT",
      message: "a segment is corrupted",
      hint: expect.stringMatching(/did not start.*quorate log verify .*--rebuild/),
    });
    expect(readdirSync(data).toSorted()).toEqual([...files, "notes.txt"].toSorted());
  });

  test("sets its files aside and starts empty, if configured and if the others have a leader", async () => {
    await expect(rebuild("rebuild", { status: hasLeader })).resolves.toBe("running");
    const [folder = "", ...rest] = readdirSync(data).toSorted();
    expect(folder).toMatch(/^corrupted-\d{4}-/);
    expect(rest).toEqual(["notes.txt"]);
    expect(readdirSync(join(data, folder)).toSorted()).toEqual(files.toSorted());
  });

  test.each([
    { situation: "is not ready", status: 503 },
    { situation: "is another program", status: 404 },
  ])(
    "stops and changes nothing, even if it was told to rebuild, if the only other one $situation",
    async ({ status }) => {
      await expect(rebuild("rebuild", { status })).rejects.toMatchObject({
        code: "QUORATE_REBUILD_IMPOSSIBLE",
        message: expect.stringMatching(
          /requires 2 of 3 nodes with intact files.*a segment is corrupted/,
        ),
        hint: expect.stringContaining("acknowledged writes may be lost: keep"),
      });
      expect(readdirSync(data)).toHaveLength(files.length + 1);
    },
  );

  test("can be rebuilt more than once: each time the files get a folder of their own", async () => {
    mkdirSync(join(data, "corrupted-2020-01-01T00-00-00-000Z"));
    await rebuild("rebuild", { status: hasLeader });
    expect(readdirSync(data).filter((name) => name.startsWith("corrupted-"))).toHaveLength(2);
  });
});

const mismatches = ["QUORATE_NODE_MISMATCH", "QUORATE_CLUSTER_MISMATCH"];

test.each(mismatches)("%s at a start is passed on, and nothing is set aside", async (code) => {
  const error = new QuorateError({
    code,
    message: "not yours",
    hint: "none",
  });
  await expect(rebuild("rebuild", { status: hasLeader, error })).rejects.toBe(error);
  expect(readdirSync(data)).toHaveLength(files.length + 1);
});

test("a node that fails its own checksums is corrupted, one that differs from its leader is not", () => {
  const codes = ["QUORATE_STATE_CORRUPT", "QUORATE_SNAPSHOT_CORRUPT", "QUORATE_STATE_DIVERGED"];
  expect(codes.map((code) => isCorruption({ code }))).toEqual([true, true, false]);
});
