// The scheme of the `archive` URL selects an entry from the application's adapter table.

import { memoryArchive } from "@quorate/memory";
import { expect, test, vi } from "vitest";
import { type Adapters, type ArchiveFactory, defaultAdapters } from "../../src/adapters.ts";
import { checkCliOptions } from "../../src/cli-options.ts";
import { checkConfig } from "../../src/config/check.ts";
import { checkAdapters } from "../../src/service/compose.ts";
import { runProgram, sampleProgram } from "../support/run.ts";

const members = {
  n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" },
  n2: { peer: "127.0.0.1:7102", http: "127.0.0.1:8102" },
};
const archives: NonNullable<Adapters["archives"]> = {
  good: () => memoryArchive(),
  stale: () => ({ ...memoryArchive(), whyNoWitness: "its listings are cached" }),
  strict: () => Promise.reject(new Error("unknown region")),
  wrong: () => ({ name: "wrong" }) as never,
};

async function check(keys: object, table = archives) {
  const adapters = { ...defaultAdapters, archives: table };
  const file = { id: "n1", data: "d", members, archiveKey: "none", ...keys };
  return checkAdapters(checkConfig(file, "test", { adapters }));
}

test.each(["my-store", "s3"])("an entry for %s receives the whole URL", async (scheme) => {
  const create = vi.fn<ArchiveFactory>(() => memoryArchive());
  const url = `${scheme}://shop/production?region=eu`;
  await check({ archive: url, witness: true }, { ...archives, [scheme]: create });
  expect(create).toHaveBeenCalledWith({ url });
});

test.each([
  [{ archive: "god://hunter2" }, /must start with s3:\/\/ or file:\/\/ or good:\/\//],
  [{ archive: "constructor://hunter2" }, /must start with/],
  [{ archive: "strict://hunter2" }, /^archive "strict": unknown region/],
  [{ archive: "wrong://hunter2" }, /^archive "wrong": result must be an archive/],
  [{ archive: "stale://hunter2", witness: true }, /witness: its listings are cached/],
  [{ archive: "god://hunter2", voters: "many" }, /must start with[^]*voters/],
])("%j is rejected without printing the URL", async (keys, message) => {
  const error = await check(keys).catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ message: expect.stringMatching(message) });
  expect(String(error)).not.toContain("hunter2");
});

test("a program without the adapter explains where to register it", async () => {
  expect(await runProgram(sampleProgram, ["archive", "list", "good://shop"])).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining("`adapters.archives`"),
  });
});

test("a key that isn't a URL scheme is rejected, because nothing could select it", () => {
  const adapters = { ...defaultAdapters, archives: { "gs://": () => memoryArchive() } };
  expect(() => checkCliOptions({ ...sampleProgram, adapters })).toThrow("URL schemes");
});
