// The conformance suite for `Archive` adapters.

import type { Archive } from "@quorate/contracts";
import { CHILD_GROUP, declareKillLaws } from "../child/laws.ts";
import { explained } from "../child/recovery.ts";
import {
  assertEqual,
  assertRejects,
  assertThat,
  type Check,
  declareSuite,
  failureOf,
  range,
  type TestFramework,
} from "../harness.ts";
import { asBuffer } from "../node-buffer.ts";
import { assertNoLeak, cannotCountFiles } from "../open-files.ts";
import { archiveScripts, describeArchiveCall, openArchive } from "./kills.ts";
import {
  type ArchiveConformance,
  type ArchiveSession,
  type ArchiveSuite,
  chunksOf,
  collect,
  contentOf,
  keysOf,
  put,
  read,
} from "./session.ts";

/**
 * Registers the tests that every `Archive` must pass. Some tests run the archive in a child process
 * so that they can kill it and inject disk failures.
 *
 * @example
 * archiveConformance({ describe, test, after }, {
 *   name: "my archive",
 *   newLocation: () => crypto.randomUUID(),
 *   open: openArchive,
 *   module: new URL("open.js", import.meta.url), // exports `openArchive`
 * });
 */
export function archiveConformance<Location>(
  framework: TestFramework,
  options: ArchiveConformance<Location>,
): void {
  const inSession = async (check: Check<ArchiveSession>) => {
    const location = await options.newLocation();
    await check({ archive: options.open(location), other: options.open(location) });
  };
  declareSuite(framework, { port: "archive", options, inSession }, (suite: ArchiveSuite) => {
    const { largeBytes = 2 ** 20 } = options;
    suite.group("put", () => {
      declarePutLaws(suite, "a small object", 100);
      declarePutLaws(suite, "a large object", largeBytes);
    });
    suite.group("get and delete", () => declareObjectLaws(suite));
    suite.group("list", () => declareListLaws(suite));
    suite.group("failures", () => declareFailureLaws(suite));
    suite.law("archives at different locations share nothing", async ({ archive }) => {
      await put(archive, "a/b");
      await assertAbsent(options.open(await options.newLocation()), "a/b");
    });
    suite.group(CHILD_GROUP, () =>
      declareKillLaws(suite, {
        port: "archive",
        setup: options,
        simulatesPowerLoss: false,
        // The cast is safe because the location came from `newLocation`.
        start: (location) => openArchive(options.open(location as Location)),
        scripts: archiveScripts,
        describe: describeArchiveCall,
        isDurable: ({ sizeBytes }) => sizeBytes !== undefined,
        failureCodes: ["QUORATE_ARCHIVE_FAILED/denied", "QUORATE_ARCHIVE_FAILED/unreachable"],
      }),
    );
  });
}

const MISSING = "QUORATE_ARCHIVE_FAILED/missing";

function declarePutLaws({ law }: ArchiveSuite, object: string, sizeBytes: number): void {
  law(`${object} keeps its bytes and its size`, async ({ archive, other }) => {
    const content = contentOf(sizeBytes);
    await put(archive, "a/b", content);
    assertEqual(await read(other, "a/b"), content, "the content");
    assertEqual(await collect(other.list("")), [{ key: "a/b", sizeBytes }], "the objects");
  });

  law(`${object} is invisible until it is complete`, async ({ archive, other }) => {
    const chunks = chunksOf(contentOf(sizeBytes), () => assertAbsent(other, "a/b"));
    await archive.put("a/b", chunks, { sizeBytes });
  });

  law(`${object} whose chunks throw is not stored, and keeps that error`, async ({ archive }) => {
    const error = new Error("the source has failed");
    const chunks = chunksOf(contentOf(sizeBytes), () => Promise.reject(error));
    const failure = await failureOf(archive.put("a/b", chunks, { sizeBytes }));
    assertThat(failure?.reason === error, "put rejects with the error of the chunks");
    await assertAbsent(archive, "a/b");
    await put(archive, "a/b");
  });

  law(`${object} is not stored if its chunks throw after the last byte`, async ({ archive }) => {
    // This happens in practice because a source can't verify its checksum until it has yielded all
    // of its data.
    async function* chunks(): AsyncIterable<Uint8Array> {
      yield* chunksOf(contentOf(sizeBytes));
      throw new Error("the source has found a wrong checksum");
    }
    const failure = await failureOf(archive.put("a/b", chunks(), { sizeBytes }));
    assertThat(failure !== undefined, "put reads the chunks to their end, and rejects");
    await assertAbsent(archive, "a/b");
  });

  law(`an abort ends the put of ${object}`, async ({ archive }) => {
    const ending = new AbortController();
    const chunks = chunksOf(contentOf(sizeBytes), () => ending.abort());
    const putting = archive.put("a/b", chunks, { sizeBytes, signal: ending.signal });
    assertThat((await failureOf(putting)) !== undefined, "the aborted put rejects");
  });
}

function declareObjectLaws({ law, lawUnless }: ArchiveSuite): void {
  law("an object may be empty", async ({ archive }) => {
    await put(archive, "a", contentOf(0));
    assertEqual(await read(archive, "a"), contentOf(0), "the content");
    assertEqual(await keysOf(archive), ["a"], "the keys");
  });

  law("chunks may be Buffers", async ({ archive, other }) => {
    await put(archive, "a", asBuffer(contentOf(100)));
    assertEqual(await read(other, "a"), contentOf(100), "the content");
  });

  law("several puts of one key succeed, even at the same time", async ({ archive, other }) => {
    const content = contentOf(200_000);
    await Promise.all([put(archive, "a/b", content), put(other, "a/b", content)]);
    await put(archive, "a/b", content);
    assertEqual(await read(archive, "a/b"), content, "the content");
    assertEqual(await keysOf(archive), ["a/b"], "the keys");
  });

  law("a second put that fails leaves the object intact", async ({ archive }) => {
    const content = contentOf(100);
    await put(archive, "a", content);
    const chunks = chunksOf(content, () => Promise.reject(new Error("the source has failed")));
    await failureOf(archive.put("a", chunks, { sizeBytes: content.length }));
    assertEqual(await read(archive, "a"), content, "the content");
  });

  law("a new archive is empty, and reports an object as missing", ({ archive }) =>
    assertAbsent(archive, "a/b"),
  );

  law("a caller may end a get or a list early", async ({ archive }) => {
    const content = contentOf(600_000);
    await put(archive, "a", content);
    await put(archive, "b");
    for await (const _ of archive.get("a")) break;
    for await (const _ of archive.list("")) break;
    assertEqual(await read(archive, "a"), content, "the content");
  });

  lawUnless(cannotCountFiles)("calls that end early release their files", async ({ archive }) => {
    await put(archive, "a", contentOf(600_000));
    await assertNoLeak("a get or a list that ends early, or a put that fails,", async () => {
      for await (const _ of archive.get("a")) break;
      for await (const _ of archive.list("")) break;
      const chunks = chunksOf(contentOf(9), () => Promise.reject(new Error("no more chunks")));
      await failureOf(archive.put("b", chunks, { sizeBytes: 9 }));
    });
  });

  law("delete removes only its object, and may be repeated", async ({ archive, other }) => {
    await archive.delete("a/1");
    for (const key of ["a/1", "a/10"]) await put(archive, key);
    assertEqual(await keysOf(other), ["a/1", "a/10"], "the keys before");
    await archive.delete("a/1");
    await archive.delete("a/1");
    assertEqual(await keysOf(other), ["a/10"], "the keys");
    await assertRejects(read(other, "a/1"), MISSING, "get of a deleted object");
  });
}

/**
 * `-` and `.` sort before `/`, while digits sort after it. These keys catch adapters that walk a
 * directory tree in name order instead of sorting by the full key.
 */
const sortedKeys = ["B", "a-1/x", "a.1", "a/10", "a/9", "a/b/c", "a/c", "a0", "a_"];

function declareListLaws({ law, options: { manyObjects = 1003 } }: ArchiveSuite): void {
  const fill = async (archive: Archive) => {
    for (const key of sortedKeys.toReversed()) await put(archive, key);
  };

  law("keys ascend by their characters, across folders", async ({ archive }) => {
    await fill(archive);
    assertEqual(await keysOf(archive), sortedKeys, "the keys");
  });

  law("a folder has the objects at any depth below it, and no others", async ({ archive }) => {
    await fill(archive);
    assertEqual(await keysOf(archive, "a/"), ["a/10", "a/9", "a/b/c", "a/c"], "the keys in a/");
    assertEqual(await keysOf(archive, "a/none/"), [], "the keys in a/none/");
  });

  law("after is exclusive, and need not be a key", async ({ archive }) => {
    await fill(archive);
    for (const folder of ["", "a/"]) {
      for (const after of ["", "A", "a/", "a/1", "a/9", "a/b", "a/b/a", "a/b/c", "z"]) {
        const expected = sortedKeys.filter((key) => key.startsWith(folder) && key > after);
        const what = `the keys in "${folder}" after "${after}"`;
        assertEqual(await keysOf(archive, folder, { after }), expected, what);
      }
    }
  });

  law("a listing continues if objects are deleted meanwhile", async ({ archive, other }) => {
    const deleted = ["a", "b", "c/1"];
    for (const key of [...deleted, "d"]) await put(archive, key);
    const kept: string[] = [];
    const listAndDelete = async () => {
      for await (const { key } of archive.list("")) {
        if (key === "a") await Promise.all(deleted.map((one) => other.delete(one)));
        if (!deleted.includes(key)) kept.push(key);
      }
    };
    await explained(listAndDelete(), "list yields or omits an object that is deleted meanwhile");
    assertEqual(kept, ["d"], "the keys that were not deleted");
  });

  law("a long listing is complete", async ({ archive }) => {
    const keys = range(1, manyObjects).map((number) => `a/${String(number).padStart(8, "0")}`);
    // Upload in reverse order to catch adapters that list objects in insertion order.
    const queue = keys.toReversed().values();
    const putRest = async () => {
      for (const key of queue) await put(archive, key);
    };
    await Promise.all(range(1, 8).map(putRest));
    assertEqual(await keysOf(archive), keys, "the keys");
    assertEqual(await keysOf(archive, "a/", { after: keys[0] }), keys.slice(1), "the later keys");
  });
}

function declareFailureLaws({ law, lawWith, options }: ArchiveSuite): void {
  law("every call rejects a key that could leave the archive", async ({ archive }) => {
    for (const key of ["../a", "a/../../b", "/a", ".a"]) {
      for (const [name, call] of callsOf(archive, key)) {
        await assertRejects(call(), "QUORATE_ARGUMENT_INVALID", `${name} of ${key}`);
      }
    }
  });

  law("every call rejects if its signal is aborted", async ({ archive }) => {
    await put(archive, "a");
    for (const [name, call] of callsOf(archive, "a", AbortSignal.abort())) {
      assertThat((await failureOf(call())) !== undefined, `the aborted ${name} rejects`);
    }
  });

  const reports = (reason: string) => async (open: () => Archive) => {
    for (const [name, call] of callsOf(open(), "a")) {
      await assertRejects(call(), `QUORATE_ARCHIVE_FAILED/${reason}`, name);
    }
  };
  const lawIfDenied = lawWith(options.openDenied, "the setup has no openDenied");
  lawIfDenied("every call reports that access is denied", reports("denied"));
  const lawIfAway = lawWith(options.openUnreachable, "the setup has no openUnreachable");
  lawIfAway("every call reports that the server is unreachable", reports("unreachable"));
}

function callsOf(archive: Archive, key: string, signal?: AbortSignal) {
  return Object.entries<() => Promise<unknown>>({
    put: async () => archive.put(key, chunksOf(contentOf(3)), { sizeBytes: 3, signal }),
    get: async () => collect(archive.get(key, { signal })),
    list: async () => collect(archive.list(`${key}-folder/`, { signal })),
    delete: async () => archive.delete(key, { signal }),
  });
}

async function assertAbsent(archive: Archive, key: string): Promise<void> {
  assertEqual(await keysOf(archive), [], "the keys");
  await assertRejects(read(archive, key), MISSING, `get of ${key}`);
}
