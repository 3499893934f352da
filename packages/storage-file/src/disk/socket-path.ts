// Reaches a Unix socket in a directory of any depth. The path of a socket is limited to 104 bytes
// on macOS and 108 bytes on Linux, so a long directory gets a short second name.

import { mkdtemp, open, rmdir, symlink, unlink } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { storageFailed } from "@quorate/contracts/adapter-kit";

/** A second name of a directory. */
type Alias = { readonly path: string; remove(): Promise<void> };

/** The longest socket path that every system accepts. */
const maxSocketPathBytes = 100;

/** Calls `use` with a path to the same file that is short enough to listen on or connect to. */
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

/** Writes nothing, so it also works in a container whose /tmp is read-only. */
async function aliasByDescriptor(directory: string): Promise<Alias> {
  const handle = await open(directory, "r");
  return { path: `/proc/self/fd/${handle.fd}`, remove: () => handle.close() };
}

/**
 * Creates a symbolic link in a private folder, where no other user can redirect it. The folder is
 * not in `os.tmpdir()`, because that path alone takes half of the limit on macOS.
 */
async function aliasByLink(directory: string): Promise<Alias> {
  const notLinked = (cause: unknown): never => {
    const remedy = "Allow this user to write to /tmp, or choose a directory with a shorter path.";
    throw storageFailed({ action: "create a link in /tmp to", path: directory, cause, remedy });
  };
  const folder = await mkdtemp("/tmp/quorate-link-").catch(notLinked);
  const path = join(folder, "data");
  const remove = async (): Promise<void> => {
    // A link that stays behind is harmless, and must not fail the store.
    await unlink(path).catch(() => undefined);
    await rmdir(folder).catch(() => undefined);
  };
  await symlink(resolve(directory), path).catch(async (cause: unknown) => {
    await remove();
    notLinked(cause);
  });
  return { path, remove };
}
