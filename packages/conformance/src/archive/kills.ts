// Defines the archive workload for crash tests: the objects that a child process stores and deletes
// before it's killed.

import type { Archive } from "@quorate/contracts";
import type { OpenStore, Script } from "../child/protocol.ts";
import type { Scripts } from "../child/trials.ts";
import { assertEqual, range } from "../harness.ts";
import { collect, contentOf, put, read } from "./session.ts";

/** A `put` if `sizeBytes` is set, otherwise a `delete`. */
export type ArchiveCall = { readonly key: string; readonly sizeBytes?: number };

export async function openArchive(archive: Archive): Promise<OpenStore<ArchiveCall>> {
  return {
    make: ({ key, sizeBytes }) =>
      sizeBytes === undefined ? archive.delete(key) : put(archive, key, contentOf(sizeBytes)),
    async assertHolds(calls) {
      const latest = new Map(calls.map((call) => [call.key, call]));
      const objects = [...latest.values()]
        .filter(({ sizeBytes }) => sizeBytes !== undefined)
        .toSorted((one, other) => (one.key < other.key ? -1 : 1));
      assertEqual(await collect(archive.list("")), objects, "the listed objects");
      for (const { key, sizeBytes = 0 } of objects) {
        assertEqual(await read(archive, key), contentOf(sizeBytes), `the contents of "${key}"`);
      }
    },
    close: async () => {},
  };
}

export function describeArchiveCall({ key, sizeBytes }: ArchiveCall): string {
  return sizeBytes === undefined ? `delete ${key}` : `put ${key} (${sizeBytes} bytes)`;
}

export function archiveScripts(): Scripts<ArchiveCall> {
  const short: Script<ArchiveCall> = [
    [{ key: "a/1", sizeBytes: 100 }],
    [{ key: "a/b/2", sizeBytes: 100_000 }],
    // Write the same key again, to check that an interrupted overwrite doesn't damage the existing
    // object.
    [{ key: "a/b/2", sizeBytes: 100_000 }],
    "restart",
    [{ key: "a/1" }],
  ];
  const rounds = range(1, 30).flatMap((round) => [
    [{ key: `c/${round}`, sizeBytes: round === 1 ? 600_000 : 70_000 }],
    [{ key: `c/${round - 1}` }],
  ]);
  return { short, continuation: rounds };
}
