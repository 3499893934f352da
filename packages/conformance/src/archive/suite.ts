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
import { listManualChecks } from "../manual-checks.ts";
import { asBuffer } from "../node-buffer.ts";
import { assertNoLeak, cannotCountFiles } from "../open-files.ts";
import { archiveScripts, describeArchiveCall, openArchive } from "./kills.ts";
import { declareMissingDirectory } from "./missing-directory.ts";
import {
  type ArchiveConformance,
  type ArchiveSession,
  type ArchiveSuite,
  callsOf,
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
    suite.group("failures", () => {
      declareFailureLaws(suite);
      declareMissingDirectory(suite, options);
    });
    listManualChecks(suite, "archive");
    suite.law("archives at different locations are independent", async ({ archive }) => {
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
  law(`preserves the contents and size of ${object}`, async ({ archive, other }) => {
    const content = contentOf(sizeBytes);
    await put(archive, "a/b", content);
    assertEqual(await read(other, "a/b"), content, "the object's contents");
    assertEqual(await collect(other.list("")), [{ key: "a/b", sizeBytes }], "the listed objects");
  });

  law(`doesn't expose ${object} until the upload is complete`, async ({ archive, other }) => {
    const chunks = chunksOf(contentOf(sizeBytes), () => assertAbsent(other, "a/b"));
    await archive.put("a/b", chunks, { sizeBytes });
  });

  law(
    `rethrows the source's error and doesn't store ${object} if the source fails`,
    async ({ archive }) => {
      const error = new Error("simulated source failure");
      const chunks = chunksOf(contentOf(sizeBytes), () => Promise.reject(error));
      const failure = await failureOf(archive.put("a/b", chunks, { sizeBytes }));
      assertThat(
        failure?.reason === error,
        "`put` rejects with the error thrown by the chunk iterator",
      );
      await assertAbsent(archive, "a/b");
      await put(archive, "a/b");
    },
  );

  law(`doesn't store ${object} if the source fails after the last byte`, async ({ archive }) => {
    // This happens in practice because a source can't verify its checksum until it has yielded all
    // of its data.
    async function* chunks(): AsyncIterable<Uint8Array> {
      yield* chunksOf(contentOf(sizeBytes));
      throw new Error("simulated checksum mismatch");
    }
    const failure = await failureOf(archive.put("a/b", chunks(), { sizeBytes }));
    assertThat(
      failure !== undefined,
      "`put` reads the chunk iterator to the end and rejects if it throws",
    );
    await assertAbsent(archive, "a/b");
  });

  law(`rejects if the upload of ${object} is aborted`, async ({ archive }) => {
    const ending = new AbortController();
    const chunks = chunksOf(contentOf(sizeBytes), () => ending.abort());
    const putting = archive.put("a/b", chunks, { sizeBytes, signal: ending.signal });
    assertThat(
      (await failureOf(putting)) !== undefined,
      "`put` rejects when its signal is aborted",
    );
  });
}

function declareObjectLaws({ law, lawUnless }: ArchiveSuite): void {
  law("supports empty objects", async ({ archive }) => {
    await put(archive, "a", contentOf(0));
    assertEqual(await read(archive, "a"), contentOf(0), "the object's contents");
    assertEqual(await keysOf(archive), ["a"], "the listed keys");
  });

  law("accepts Buffers as chunks", async ({ archive, other }) => {
    await put(archive, "a", asBuffer(contentOf(100)));
    assertEqual(await read(other, "a"), contentOf(100), "the object's contents");
  });

  law("allows repeated and concurrent puts to the same key", async ({ archive, other }) => {
    const content = contentOf(200_000);
    await Promise.all([put(archive, "a/b", content), put(other, "a/b", content)]);
    await put(archive, "a/b", content);
    assertEqual(await read(archive, "a/b"), content, "the object's contents");
    assertEqual(await keysOf(archive), ["a/b"], "the listed keys");
  });

  law("a failed overwrite leaves the existing object intact", async ({ archive }) => {
    const content = contentOf(100);
    await put(archive, "a", content);
    const chunks = chunksOf(content, () => Promise.reject(new Error("simulated source failure")));
    await failureOf(archive.put("a", chunks, { sizeBytes: content.length }));
    assertEqual(await read(archive, "a"), content, "the object's contents");
  });

  law("a new archive is empty and reports objects as missing", ({ archive }) =>
    assertAbsent(archive, "a/b"),
  );

  law("callers can stop iterating over get() or list() early", async ({ archive }) => {
    const content = contentOf(600_000);
    await put(archive, "a", content);
    await put(archive, "b");
    for await (const _ of archive.get("a")) break;
    for await (const _ of archive.list("")) break;
    assertEqual(await read(archive, "a"), content, "the object's contents");
  });

  lawUnless(cannotCountFiles)(
    "interrupted calls don't leak file descriptors",
    async ({ archive }) => {
      await put(archive, "a", contentOf(600_000));
      await assertNoLeak("an abandoned `get` or `list`, or a failed `put`,", async () => {
        for await (const _ of archive.get("a")) break;
        for await (const _ of archive.list("")) break;
        const chunks = chunksOf(contentOf(9), () =>
          Promise.reject(new Error("simulated source failure")),
        );
        await failureOf(archive.put("b", chunks, { sizeBytes: 9 }));
      });
    },
  );

  law("delete() is idempotent and only removes the given key", async ({ archive, other }) => {
    await archive.delete("a/1");
    for (const key of ["a/1", "a/10"]) await put(archive, key);
    assertEqual(await keysOf(other), ["a/1", "a/10"], "the listed keys before `delete`");
    await archive.delete("a/1");
    await archive.delete("a/1");
    assertEqual(await keysOf(other), ["a/10"], "the listed keys");
    await assertRejects(read(other, "a/1"), MISSING, "`get` on a deleted object");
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

  law("returns keys in lexicographic order across folders", async ({ archive }) => {
    await fill(archive);
    assertEqual(await keysOf(archive), sortedKeys, "the listed keys");
  });

  law("lists a folder recursively and excludes objects outside it", async ({ archive }) => {
    await fill(archive);
    assertEqual(await keysOf(archive, "a/"), ["a/10", "a/9", "a/b/c", "a/c"], 'the keys in "a/"');
    assertEqual(await keysOf(archive, "a/none/"), [], 'the keys in "a/none/"');
  });

  law(
    "the after option is exclusive and doesn't have to be an existing key",
    async ({ archive }) => {
      await fill(archive);
      for (const folder of ["", "a/"]) {
        for (const after of ["", "A", "a/", "a/1", "a/9", "a/b", "a/b/a", "a/b/c", "z"]) {
          const expected = sortedKeys.filter((key) => key.startsWith(folder) && key > after);
          const what = `the keys in "${folder}" after "${after}"`;
          assertEqual(await keysOf(archive, folder, { after }), expected, what);
        }
      }
    },
  );

  law("keeps listing when objects are deleted concurrently", async ({ archive, other }) => {
    const deleted = ["a", "b", "c/1"];
    for (const key of [...deleted, "d"]) await put(archive, key);
    const kept: string[] = [];
    const listAndDelete = async () => {
      for await (const { key } of archive.list("")) {
        if (key === "a") await Promise.all(deleted.map((one) => other.delete(one)));
        if (!deleted.includes(key)) kept.push(key);
      }
    };
    await explained(
      listAndDelete(),
      "`list` either yields or skips an object that's deleted during the listing",
    );
    assertEqual(kept, ["d"], "the keys that weren't deleted");
  });

  law("returns every key in a long listing", async ({ archive }) => {
    const keys = range(1, manyObjects).map((number) => `a/${String(number).padStart(8, "0")}`);
    // Upload in reverse order to catch adapters that list objects in insertion order.
    const queue = keys.toReversed().values();
    const putRest = async () => {
      for (const key of queue) await put(archive, key);
    };
    await Promise.all(range(1, 8).map(putRest));
    assertEqual(await keysOf(archive), keys, "the listed keys");
    assertEqual(
      await keysOf(archive, "a/", { after: keys[0] }),
      keys.slice(1),
      "the keys after the first one",
    );
  });
}

function declareFailureLaws({ law, lawWith, options }: ArchiveSuite): void {
  law("every method rejects keys that could escape the archive", async ({ archive }) => {
    for (const key of ["../a", "a/../../b", "/a", ".a"]) {
      for (const [name, call] of callsOf(archive, key)) {
        await assertRejects(call(), "QUORATE_ARGUMENT_INVALID", `\`${name}\` with key "${key}"`);
      }
    }
  });

  law("every method rejects if its signal is already aborted", async ({ archive }) => {
    await put(archive, "a");
    for (const [name, call] of callsOf(archive, "a", AbortSignal.abort())) {
      assertThat(
        (await failureOf(call())) !== undefined,
        `\`${name}\` rejects when its signal is aborted`,
      );
    }
  });

  const reports = (reason: string) => async (open: () => Archive) => {
    for (const [name, call] of callsOf(open(), "a")) {
      await assertRejects(call(), `QUORATE_ARCHIVE_FAILED/${reason}`, name);
    }
  };
  const lawIfDenied = lawWith(options.openDenied, "the `openDenied` option isn't set");
  lawIfDenied("every method reports when access is denied", reports("denied"));
  const lawIfAway = lawWith(options.openUnreachable, "the `openUnreachable` option isn't set");
  lawIfAway("every method reports when the server is unreachable", reports("unreachable"));
}

async function assertAbsent(archive: Archive, key: string): Promise<void> {
  assertEqual(await keysOf(archive), [], "the listed keys");
  await assertRejects(read(archive, key), MISSING, `\`get\` with key "${key}"`);
}
