// The built playground is small, and loads nothing from other servers.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { buildPages } from "./browser.ts";

test("the scripts of page and worker are at most 120 kB, compressed, and no file names another server", async () => {
  await using pages = await buildPages();
  const files = readdirSync(pages.folder, { recursive: true, encoding: "utf8" });
  const read = (ending: RegExp) =>
    files
      .filter((file) => ending.test(file))
      .map((file) => readFileSync(join(pages.folder, file), "utf8"));
  expect(read(/worker.*\.js$/)).toHaveLength(1);
  // Only a development build contains the paths of the sources.
  expect(read(/\.js$/).some((script) => script.includes("src/views/ring.tsx"))).toBe(false);
  expect(read(/\.js$/).reduce((sum, script) => sum + gzipSync(script).byteLength, 0)).toBeLessThan(
    120_000,
  );
  expect(
    read(/\.(html|css|js)$/)
      .join()
      .match(/\bhttps?:\/\/(?!www\.w3\.org|localhost)[\w.-]+/g),
  ).toBeNull();
});
