// The objects of the witness in an archive. Only their keys matter.
//
//   witness/<cluster id>/<ticket>/open                     exists while the ticket can be won
//   witness/<cluster id>/<ticket>/process-<id>.<attempt>   a mark: see claims.ts
//   witness/<cluster id>/<folder>/probe-<number>           see probe.ts
//
// A ticket is `<term>-<checksum of the archive's name>-<random id>`. Every folder begins with
// the term of the leader that has created it.
//
// A ticket that kept `open` but lost the mark of its winner could be won again. So `open` is older
// than the marks and sorts before them: a tool that empties the bucket in order deletes it first.

import type { Archive, Random } from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
import { BoundedArchive } from "../archive/bounded-archive.ts";
import { putMarker } from "../archive/format/object.ts";
import type { Loop } from "../loop/loop.ts";
import { randomId } from "../members/identity/random-id.ts";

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

export function newFolderName(term: number, archive: Archive, random: Random): string {
  return `${term}-${checksumOf(archive)}-${randomId(random)}`;
}

export function termOf(path: string): number {
  return Number.parseInt(path, 10);
}

/** False in a copy of the bucket under another name, where the ticket could be won a second time. */
export function wasCreatedIn(archive: Archive, ticket: string): boolean {
  return ticket.split("-")[1] === checksumOf(archive);
}

function checksumOf({ name }: Archive): string {
  return crc32(new TextEncoder().encode(name)).toString(16);
}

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
