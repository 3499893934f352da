// A regenerated sample would pass every test while users' data no longer opened, so each format's
// bytes are pinned here.

import { createHash } from "node:crypto";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { filesIn } from "./files.ts";

const SAMPLES = join(import.meta.dirname, "../../samples");

/** Only ever add to this list. A sample that joined its format later has an entry of its own. */
const hashes: Readonly<Record<string, string>> = {
  "format-1": "3251cf63209edc153573347f4f558c98a68fbcb86c34032af3b27ee3f0f0c43c",
  "format-2": "22bbcf99f22efb7addecf0df5c83ca58913ce7f61c5913aaee7e0a2a077f2aa4",
  "format-3": "8bebc1a046206de4479946b6018494a3ccde5cb40205fa5fb21fbd0a84602ef8",
  "format-4": "5d8189e895845a7a0a0d5e392a149a78f74562bd4cff67034a137f11ca01a7af",
  "format-4/export": "00a36fefb116e510a078433462964f51d79b181bf2cc1050ad4adaf3113849de",
};

function hashOf(directory: string): string {
  const hash = createHash("sha256");
  for (const [path, bytes] of filesIn(join(SAMPLES, directory))) {
    if (`${directory}/${path.split("/")[0]}` in hashes) continue;
    hash.update(`${path}\0${bytes.length}\0`).update(bytes);
  }
  return hash.digest("hex");
}

test("no sample has been changed, added or removed", () => {
  const formats = readdirSync(SAMPLES).filter((name) => name.startsWith("format-"));
  const directories = [...formats, ...Object.keys(hashes).filter((name) => name.includes("/"))];
  const found = Object.fromEntries(directories.map((name) => [name, hashOf(name)]));
  expect(found, "restore the samples with Git, and see samples/README.md").toEqual(hashes);
});
