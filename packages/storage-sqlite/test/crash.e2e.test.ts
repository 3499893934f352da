// Crashes a log after every system call, with every state in which a disk may leave unsynced data.
// Every acknowledged write must survive, and no partial write. The system calls come from a real
// process, and the crashes are simulated on copies of its files.

import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mulberry } from "@quorate/testkit/random";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { LogEngine } from "../src/log/log-engine.ts";
import { unpackEntries } from "../src/log/log-protocol.ts";
import { type CrashImage, crashImages } from "./crash-images.ts";
import { crashSteps, statesOf } from "./crash-steps.ts";
import type { Found } from "./logs.ts";
import { type SystemCall, traceScript } from "./system-calls.ts";

/** A directory in memory, if there is one. The copies need no real syncs. */
const fastPlace = existsSync("/dev/shm") ? "/dev/shm" : tmpdir();

const traced = temporaryDirectory();
let calls: readonly SystemCall[];
let place: string;

beforeAll(async () => {
  place = mkdtempSync(join(fastPlace, "quorate-crash-"));
  if (process.platform === "linux") {
    calls = await traceScript("crash-script.ts", traced);
  }
});

afterAll(() => rmSync(place, { recursive: true, force: true }));

/** Returns the contents that the next process finds in these files. */
function recover({ files }: Pick<CrashImage, "files">): Found {
  const directory = mkdtempSync(join(place, "image-"));
  for (const [name, bytes] of files) writeFileSync(join(directory, name), bytes);
  const engine = new LogEngine({ directory });
  try {
    const { hardState, log } = engine.load();
    const { base, lastIndex } = log;
    const firstIndex = base.index + 1;
    const read = {
      type: "read",
      firstIndex,
      lastIndex,
      maxBytes: Number.MAX_SAFE_INTEGER,
    } as const;
    const [packed] = lastIndex < firstIndex ? [] : engine.run([read]).reads;
    return { hardState, base, entries: packed === undefined ? [] : unpackEntries(packed) };
  } finally {
    engine.close();
    rmSync(directory, { recursive: true });
  }
}

function digestOf({ files }: CrashImage): string {
  const hash = createHash("sha1");
  for (const [name, bytes] of [...files].toSorted(([one], [other]) => (one < other ? -1 : 1))) {
    hash.update(`${name} ${bytes.length} `).update(bytes);
  }
  return hash.digest("hex");
}

const lineOf = ({ hardState, base, entries }: Found): string =>
  JSON.stringify([
    hardState,
    base,
    entries.map(({ index, term, data }) => `${index} ${term} ${data.length} ${data[0]}`),
  ]);

describe.runIf(process.platform === "linux")("a crash", () => {
  test("after any system call leaves everything acknowledged, and nothing in part", () => {
    const states = statesOf(crashSteps).map(lineOf);
    const seen = new Map<string, string>();
    let crashes = 0;
    for (const image of crashImages(calls, mulberry(7))) {
      const digest = digestOf(image);
      const found = seen.get(digest) ?? lineOf(recover(image));
      seen.set(digest, found);
      const allowed = states.slice(image.acknowledged, image.begun + 1);
      expect(allowed, `a crash ${image.what}`).toContain(found);
      crashes += 1;
    }
    expect(crashes).toBeGreaterThan(1000);
    expect(seen.size).toBeGreaterThan(400);
  });
});
