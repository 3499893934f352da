// The objects of the witness in an archive. Only their keys matter.
//
//   witness/<cluster id>/<ticket>/open                     exists while the ticket can be won
//   witness/<cluster id>/<ticket>/process-<id>.<attempt>   a mark: see claims.ts
//   witness/<cluster id>/<folder>/probe-<number>           see probe.ts
//
// `open` is older than the marks, and sorts before them. So a tool or a rule that empties the
// bucket deletes it first, and never leaves an open ticket without the mark of its winner.

import type { Archive } from "@quorate/contracts";
import { BoundedArchive } from "../archive/bounded-archive.ts";
import { putMarker } from "../archive/format/object.ts";
import type { Loop } from "../loop/loop.ts";

export const OPEN = "open";
export const MARK_PREFIX = "process-";
/** A slower request counts as failed. */
export const REQUEST_LIMIT_MS = 5000;

/** The objects as one node sees them. Paths begin below the folder of the cluster. */
export type Objects = {
  put(path: string): Promise<void>;
  /** Returns the rest of each path that begins with `folder`, which is empty or ends with `/`. */
  list(folder: string): Promise<readonly string[]>;
  delete(path: string): Promise<void>;
};

export type ArchiveAccess = { readonly loop: Loop; readonly archive: Archive };

export function ownObjects(access: ArchiveAccess, signal: AbortSignal): Objects {
  const keyOf = (path: string) => `witness/${access.loop.clusterId()}/${path}`;
  return {
    put: (path) => putMarker(bounded(access, signal), keyOf(path), {}),
    delete: (path) => bounded(access, signal).delete(keyOf(path)),
    async list(folder) {
      const prefix = keyOf(folder);
      const names: string[] = [];
      for await (const { key } of bounded(access, signal).list(prefix)) {
        names.push(key.slice(prefix.length));
      }
      return names;
    },
  };
}

/** Do not keep the result. Its limit grows during an outage, and would delay the next failover. */
export function bounded({ loop, archive }: ArchiveAccess, signal: AbortSignal): Archive {
  return new BoundedArchive(archive, { clock: loop.clock, signal, stallMs: REQUEST_LIMIT_MS });
}
