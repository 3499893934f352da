// Commands that write to a path from the command line must not destroy an unrelated file.

import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { crc32 } from "node:zlib";
import { oneNode } from "@quorate/server/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeEach, expect, test } from "vitest";
import { run } from "../support/run.ts";

const config = '{ "cluster": "demo" }';
const saveToken = "token create a --role read --save";
let file = "";
beforeEach(() => {
  file = join(temporaryDirectory(), "file");
});

function runWith(line: string, path: string) {
  const { service, nodes } = oneNode();
  const configuration = { voters: ["n1"], learners: [] };
  const content = { sizeBytes: 5, checksum: crc32("state") };
  const snapshot = { clusterId: "c1", index: 8, term: 2, configuration, ...content };
  service.snapshot = { snapshot, chunks: () => Readable.from([Buffer.from("state")]) };
  return run([...line.split(" "), path], nodes);
}

test.each([saveToken, "snapshot save", "doctor --bundle"])(
  "%s keeps an unrelated file, even behind a symlink",
  async (line) => {
    writeFileSync(file, config);
    symlinkSync(file, `${file}.link`);
    for (const path of [file, `${file}.link`]) {
      const { exitCode, stderr } = await runWith(line, path);
      expect(stderr).toContain(`"${path}" already exists`);
      expect(exitCode).toBe(2);
    }
    expect(readFileSync(file, "utf8")).toBe(config);
  },
);

test.each(["snapshot save", "doctor --bundle"])(
  "%s replaces an empty file, and its own earlier output",
  async (line) => {
    writeFileSync(file, "");
    await runWith(line, file);
    writeFileSync(file, "earlier", { flag: "a" });
    await runWith(line, file);
    expect(readFileSync(file, "utf8")).toContain('"format"');
    expect(readFileSync(file, "utf8")).not.toMatch(/earlier$/);
  },
);

test.each([
  ["doctor --bundle", "snapshot save"],
  ["snapshot save", "doctor --bundle"],
  [saveToken, saveToken],
])("%s keeps the output of %s", async (second, first) => {
  await runWith(first, file);
  const before = readFileSync(file, "utf8");
  expect(await runWith(second, file)).toMatchObject({ exitCode: 2 });
  expect(readFileSync(file, "utf8")).toBe(before);
});

test("token create doesn't add a token to the config if it refuses to save it", async () => {
  writeFileSync(file, config);
  const argv = [...saveToken.split(" "), file, "--config", file];
  expect(await run(argv, {})).toMatchObject({ exitCode: 2 });
  expect(readFileSync(file, "utf8")).toBe(config);
});

test.each([saveToken, "snapshot save", "doctor --bundle"])(
  "%s writes to a device",
  async (line) => {
    const { stderr } = await runWith(line, "/dev/null");
    expect(stderr).not.toContain("already exists");
  },
);
