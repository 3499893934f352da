// Defines the objects that the witness keeps in the archive. Only their keys matter, not their
// contents.
//
//   witness/<cluster id>/<ticket>/open                     exists while the ticket can be won
//   witness/<cluster id>/<ticket>/process-<id>.<attempt>   a mark (see claims.ts)
//   witness/<cluster id>/<folder>/probe-<number>           a probe object (see probe.ts)
//
// Tickets have the form `<term>-<checksum of the archive's name>-<random id>`. Every folder name
// starts with the term of the leader that created it.
//
// If the winner's mark were deleted while `open` still existed, the ticket could be won a second
// time. To prevent that, `open` is both older than the marks and sorts before them, so a tool that
// empties the bucket in age or key order will delete it first.

import type { Archive, Random } from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
import { BoundedArchive } from "../archive/bounded-archive.ts";
import { putMarker } from "../archive/format/object.ts";
import type { Loop } from "../loop/loop.ts";
import { randomId } from "../members/identity/random-id.ts";

export const OPEN = "open";
export const MARK_PREFIX = "process-";
/** Archive requests that take longer than this are treated as failed. */
export const REQUEST_LIMIT_MS = 5000;

/** One node's view of the witness objects. Paths are relative to the cluster's folder. */
export type Objects = {
  put(path: string): Promise<void>;
  /**
   * Lists the objects under `folder`, returning paths relative to it. `folder` must be empty or end
   * with `/`.
   */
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

/**
 * Returns true if the ticket was created in this archive. This detects a bucket that has been
 * copied under a different name, where the ticket could otherwise be won a second time.
 */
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

/**
 * Wraps the archive with a request timeout. Don't cache the result, because its timeout grows
 * during an outage and would then slow down the next failover.
 */
export function bounded(
  { loop, archive }: ArchiveAccess,
  signal: AbortSignal,
  { excludesPauses = false }: { readonly excludesPauses?: boolean } = {},
): Archive {
  const bounds = { clock: loop.clock, signal, stallMs: REQUEST_LIMIT_MS, excludesPauses };
  return new BoundedArchive(archive, bounds);
}
