// quorate backup: which files it keeps, and that a failure deletes none.

import { readdirSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { crc32 } from "node:zlib";
import { oneNode } from "@quorate/server/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { type Nodes, run } from "../support/run.ts";

const old = ["01T01", "02T01", "02T02", "03T01", "03T02", "03T03"].map(
  (time) => `demo-200001${time}0000Z-c1.snapshot`,
);
const foreign = [
  "demo-2-20000101T010000Z-c1.snapshot",
  "demo-99990101T010000Z-c1.snapshot",
  "a.txt",
];

function nodeWith(bytes: string, clusterId = "c1"): Nodes {
  const { service, nodes } = oneNode();
  const configuration = { voters: ["n1"], learners: [] };
  const snapshot = {
    clusterId,
    index: 8,
    term: 2,
    configuration,
    sizeBytes: 5,
    checksum: crc32("state"),
  };
  service.snapshot = { snapshot, chunks: () => Readable.from([Buffer.from(bytes)]) };
  return nodes;
}

async function backUp(nodes: Nodes, ...flags: readonly string[]) {
  const directory = temporaryDirectory();
  for (const name of [...old, ...foreign]) writeFileSync(join(directory, name), "");
  const argv = ["backup", directory, "--endpoints", "127.0.0.1:1,127.0.0.1:8101", ...flags];
  return { ...(await run(argv, nodes)), left: readdirSync(directory).toSorted() };
}

test.each([
  ["1", "0", []],
  ["3", "0", [4, 5]],
  ["1", "3", [2, 5]],
  ["3", "9", [0, 2, 4, 5]],
])(
  "--keep %s --keep-daily %s keeps the new backup, foreign files, and the old ones %j",
  async (keep, daily, kept) => {
    const { stdout, left } = await backUp(
      nodeWith("state"),
      "--keep",
      keep,
      "--keep-daily",
      daily,
      "-o",
      "json",
    );
    const { file } = JSON.parse(stdout);
    expect(new Set(left)).toEqual(
      new Set([...foreign, ...kept.map((at) => old[at]), file.split(/[/\\]/).at(-1)]),
    );
    expect(statSync(file).mode & 0o077).toBe(0);
    expect(await run(["snapshot", "inspect", file], {})).toMatchObject({ exitCode: 0 });
  },
);

test.each([
  ["QUORATE_SNAPSHOT_CORRUPT", nodeWith("stale")],
  ["QUORATE_RESPONSE_INVALID", nodeWith("sta")],
  ["QUORATE_UNREACHABLE", {}],
])("a backup that fails with %s leaves the directory as it was", async (code, nodes) => {
  const { exitCode, stderr, left } = await backUp(nodes, "--keep", "1");
  expect(exitCode).not.toBe(0);
  expect(stderr).toContain(code);
  expect(left).toEqual([...old, ...foreign].toSorted());
});

test("a new cluster with the same name expires no backup of the old one, and warns", async () => {
  const flags = ["--keep", "1", "--keep-daily", "0"];
  const { exitCode, stdout, stderr, left } = await backUp(nodeWith("state", "c2"), ...flags);
  expect(exitCode).toBe(0);
  expect(left).toEqual(expect.arrayContaining([...old, ...foreign]));
  expect(stdout).toMatch(/Z-c2\.snapshot" .* cluster c2 at index 8\n$/);
  expect(stderr).toMatch(
    /^Warning: .*demo-99990101T010000Z-c1\.snapshot" is from a different [^\n]*\n$/,
  );
});

test("keeping no backup is a usage error", async () => {
  expect(await backUp(nodeWith("state"), "--keep", "0")).toMatchObject({ exitCode: 2 });
});

test("abandoned partial files are deleted, but not similar or recent files", async () => {
  const directory = temporaryDirectory();
  const abandoned = `quorate-${crypto.randomUUID()}.partial`;
  const recent = `quorate-${crypto.randomUUID()}.partial`;
  const similar = [`${crypto.randomUUID()}.partial`, "latest.7.partial", "quorate-1.partial"];
  for (const name of [abandoned, ...similar]) {
    writeFileSync(join(directory, name), "");
    utimesSync(join(directory, name), 0, 0);
  }
  writeFileSync(join(directory, recent), "");

  const saved = await run(["snapshot", "save", join(directory, "latest")], nodeWith("state"));

  expect(saved).toMatchObject({ exitCode: 0 });
  expect(new Set(readdirSync(directory))).toEqual(new Set(["latest", recent, ...similar]));
});
