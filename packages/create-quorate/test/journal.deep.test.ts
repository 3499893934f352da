// The journal of the storage template stays readable, however much is written to it.

import { constants } from "node:buffer";
import { statSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test } from "vitest";
import { journalLogStorage } from "../templates/storage/src/index.ts";

const data = new Uint8Array(3 * 2 ** 20);
const BASE64_LENGTH = 4 * 2 ** 20;

async function journalWith(entryCount: number) {
  const directory = temporaryDirectory();
  const log = journalLogStorage(directory);
  onTestFinished(() => log.close());
  await log.load();
  for (let index = 1; index <= entryCount; index += 1) {
    await log.write({ entries: [{ index, term: 1, kind: "command", data }] });
  }
  return { directory, log };
}

test("a compaction shrinks the journal without a restart", async () => {
  const { directory, log } = await journalWith(1);

  await log.compact({ index: 1, term: 1 });

  expect(statSync(join(directory, "raft-log.journal")).size).toBeLessThan(1000);
});

test("a journal that is longer than any string loads", async () => {
  const entryCount = Math.ceil(constants.MAX_STRING_LENGTH / BASE64_LENGTH);
  const { directory, log } = await journalWith(entryCount);
  await log.close();

  const restarted = journalLogStorage(directory);
  onTestFinished(() => restarted.close());

  expect((await restarted.load()).log.lastIndex).toBe(entryCount);
});
