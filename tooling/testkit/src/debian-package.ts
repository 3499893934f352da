// Makes an external program available to tests without installing it. If the program isn't on the
// PATH, its Debian packages are unpacked into a cache directory, which doesn't require root.

import { execFile } from "node:child_process";
import { constants, existsSync, globSync } from "node:fs";
import { access, chmod, mkdir, mkdtemp, readdir, rename, rm } from "node:fs/promises";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { root } from "@quorate/repo/workspace";

export const execute = promisify(execFile);
const downloadWithinMs = 120_000;

/** A program and the Debian packages that provide it. */
export type DebianProgram = {
  /** The executable's file name. */
  readonly program: string;
  /**
   * The executable's path within the package, such as `usr/bin/strace`. Use `*` to match a version
   * number.
   */
  readonly path: string;
  /** Set this if Debian installs the program somewhere that isn't on the PATH. */
  readonly isOutsidePath?: boolean;
  /** The packages to unpack. Any dependencies that aren't already installed are unpacked too. */
  readonly packages: readonly string[];
};

type DebianFile = Pick<DebianProgram, "path" | "packages">;

/** A program that's ready to run. */
export type ProvidedProgram = {
  readonly path: string;
  /**
   * The `LD_LIBRARY_PATH` to run the program with, including the directories inherited from this
   * process. Empty if the program was already installed.
   */
  readonly libraries: string;
};

/**
 * Finds an installed copy of the program, or unpacks its packages into the cache. If apt-get or
 * dpkg-deb fails, the error includes their output.
 */
export async function provideProgram(
  wanted: DebianProgram,
  cache: string = cacheFolder(wanted.program),
): Promise<ProvidedProgram> {
  let installed = await findInstalled(wanted.program);
  if (wanted.isOutsidePath) installed ??= pathIn("/", wanted);
  if (installed !== undefined) return { path: installed, libraries: "" };
  const path = await provideFile(wanted, cache);
  return { path, libraries: await librariesIn(cache) };
}

/** Returns the path of a file in the cache, unpacking its packages first if necessary. */
export async function provideFile(wanted: DebianFile, cache: string): Promise<string> {
  if (pathIn(cache, wanted) === undefined) await unpackPackages(wanted, cache);
  const path = pathIn(cache, wanted);
  if (path === undefined) {
    throw new Error(`the packages in "${cache}" don't contain "${wanted.path}".`);
  }
  return path;
}

/**
 * Returns the path of the newest version of the program under `tree`, which is either the file
 * system root or a cache directory.
 */
function pathIn(tree: string, { path }: DebianFile): string | undefined {
  const latest = globSync(path, { cwd: tree }).toSorted().at(-1);
  return latest === undefined ? undefined : join(tree, latest);
}

/** Looks for a program on the `PATH` and in the `sbin` directories. */
export async function findInstalled(program: string): Promise<string | undefined> {
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== "");
  for (const folder of [...folders, "/usr/sbin", "/usr/local/sbin"]) {
    if (await isProgram(join(folder, program))) return join(folder, program);
  }
  return undefined;
}

/** Returns the cache directory for the named download. */
export function cacheFolder(name: string): string {
  return join(root, "node_modules/.cache/quorate", name);
}

/**
 * Unpacks the packages into a temporary directory and then renames it into place, so that it's safe
 * for two processes to do this concurrently.
 */
async function unpackPackages(wanted: DebianFile, cache: string): Promise<void> {
  if ((await findInstalled("apt-get")) === undefined) {
    throw new Error(
      "apt-get isn't available. Use your system's package manager instead (brew on macOS).",
    );
  }
  await mkdir(dirname(cache), { recursive: true });
  const work = await mkdtemp(`${cache}-`);
  try {
    // When apt runs as root it may switch to another user for downloads, and that user needs access
    // to this directory.
    await chmod(work, 0o755);
    await download(wanted.packages, work);
    const archives = (await readdir(work)).filter((name) => name.endsWith(".deb"));
    if (archives.length === 0) throw new Error("apt-get didn't download any packages.");
    for (const archive of archives) {
      await execute("dpkg-deb", ["-x", join(work, archive), join(work, "tree")], {
        timeout: downloadWithinMs,
      });
    }
    await rename(join(work, "tree"), cache).catch((error: unknown) => {
      if (pathIn(cache, wanted) === undefined) throw error;
    });
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/**
 * Downloads the packages into `work`. If that fails using the system's package lists, it retries
 * with a private copy of the lists, which can be updated without root.
 */
async function download(packages: readonly string[], work: string): Promise<void> {
  const commonArgs = ["-q", "-o", "APT::Sandbox::User=root", "-o", "Acquire::Retries=3"];
  const get = (...args: readonly string[]) =>
    execute("apt-get", [...commonArgs, ...args], { cwd: work, timeout: downloadWithinMs });
  /** Simulates an install to list the packages along with any dependencies that are missing. */
  const lacking = async (...args: readonly string[]): Promise<readonly string[]> => {
    const simulate = ["install", "--simulate", "--no-install-recommends"];
    const { stdout } = await get(...args, ...simulate, ...packages);
    const missing = stdout.match(/(?<=^Inst )\S+/gm) ?? [];
    return [...new Set([...packages, ...missing])];
  };
  try {
    await get("download", ...(await lacking()));
  } catch {
    await mkdir(join(work, "state/lists/partial"), { recursive: true });
    await mkdir(join(work, "cache/archives/partial"), { recursive: true });
    const own = [
      "-o",
      `Dir::State=${join(work, "state")}`,
      "-o",
      `Dir::Cache=${join(work, "cache")}`,
    ];
    await get(...own, "update");
    await get(...own, "download", ...(await lacking(...own)));
  }
}

async function isProgram(path: string): Promise<boolean> {
  return access(path, constants.X_OK).then(
    () => true,
    () => false,
  );
}

/**
 * Returns the `LD_LIBRARY_PATH` for a tree of unpacked packages. This process's own library path is
 * included, because the program might start other programs that rely on it.
 */
async function librariesIn(tree: string): Promise<string> {
  const roots = ["lib", "usr/lib"]
    .map((folder) => join(tree, folder))
    .filter((folder) => existsSync(folder));
  const files = await Promise.all(
    roots.map((folder) => readdir(folder, { recursive: true, withFileTypes: true })),
  );
  const libraries = files.flat().filter(({ name }) => /\.so(\.|$)/.test(name));
  const inherited = process.env["LD_LIBRARY_PATH"]?.split(delimiter) ?? [];
  const folders = new Set([...libraries.map(({ parentPath }) => parentPath), ...inherited]);
  return [...folders].join(delimiter);
}
