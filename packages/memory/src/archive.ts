// An in-memory archive for tests. It also serves as a minimal example of an archive adapter.

import type { Archive } from "@quorate/contracts";
import {
  archiveFailed,
  archiveFolder,
  archiveKey,
  checkArgument,
  concatBytes,
  schema,
} from "@quorate/contracts/adapter-kit";

/**
 * Creates an in-memory archive. Pass your own `objects` map to inspect or tamper with its contents
 * in a test.
 */
export function memoryArchive(objects: Map<string, Uint8Array> = new Map()): Archive {
  checkArgument(schema.port("a Map", "get", "set", "delete"), "objects", objects);
  const name = "memory:";
  return {
    name,
    async put(key, chunks, { signal }) {
      checkArgument(archiveKey, "key", key);
      const received: Uint8Array[] = [];
      for await (const chunk of chunks) {
        signal?.throwIfAborted();
        received.push(chunk);
      }
      signal?.throwIfAborted();
      objects.set(key, concatBytes(received));
    },
    async *get(key, { signal } = {}) {
      checkArgument(archiveKey, "key", key);
      signal?.throwIfAborted();
      const content = objects.get(key);
      if (content === undefined) {
        throw archiveFailed({ archive: name, action: "get", key, reason: "missing" });
      }
      yield content;
    },
    async *list(folder, { after = "", signal } = {}) {
      checkArgument(archiveFolder, "folder", folder);
      signal?.throwIfAborted();
      const all = Array.from(objects, ([key, { length }]) => ({ key, sizeBytes: length }));
      const listed = all.filter(({ key }) => key.startsWith(folder) && key > after);
      yield* listed.toSorted((one, other) => (one.key < other.key ? -1 : 1));
    },
    async delete(key, { signal } = {}) {
      checkArgument(archiveKey, "key", key);
      signal?.throwIfAborted();
      objects.delete(key);
    },
  };
}
