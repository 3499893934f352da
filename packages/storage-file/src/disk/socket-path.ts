// Works around the length limit on Unix socket paths (104 bytes on macOS, 108 on Linux) by
// temporarily giving the socket's directory a shorter alias.

import { mkdtemp, open, rmdir, symlink, unlink } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { storageFailed } from "@quorate/contracts/adapter-kit";

type Alias = { readonly path: string; remove(): Promise<void> };

/** A socket path length that's safe on every platform. */
const maxSocketPathBytes = 100;

/** Calls `use` with an equivalent of `path` that's short enough to listen on or connect to. */
export async function withSocketPath<Result>(
  path: string,
  use: (socketPath: string) => Promise<Result>,
): Promise<Result> {
  if (Buffer.byteLength(path) <= maxSocketPathBytes) return use(path);
  const createAlias = process.platform === "linux" ? aliasByDescriptor : aliasByLink;
  const alias = await createAlias(dirname(path));
  try {
    return await use(join(alias.path, basename(path)));
  } finally {
    await alias.remove();
  }
}

/** Going through /proc doesn't write to disk, so this works in containers with a read-only /tmp. */
async function aliasByDescriptor(directory: string): Promise<Alias> {
  const handle = await open(directory, "r");
  return { path: `/proc/self/fd/${handle.fd}`, remove: () => handle.close() };
}

/**
 * Creates the symlink inside a private directory so that other users can't redirect it. We use /tmp
 * because on macOS, `os.tmpdir()` alone would use up half of the path length limit.
 */
async function aliasByLink(directory: string): Promise<Alias> {
  const notLinked = (cause: unknown): never => {
    const remedy = "Give this user write access to /tmp, or use a directory with a shorter path.";
    throw storageFailed({ action: "create a symlink in /tmp to", path: directory, cause, remedy });
  };
  const folder = await mkdtemp("/tmp/quorate-link-").catch(notLinked);
  const path = join(folder, "data");
  const remove = async (): Promise<void> => {
    // A leftover symlink is harmless, so don't fail the store if cleanup fails.
    await unlink(path).catch(() => undefined);
    await rmdir(folder).catch(() => undefined);
  };
  await symlink(resolve(directory), path).catch(async (cause: unknown) => {
    await remove();
    notLinked(cause);
  });
  return { path, remove };
}
