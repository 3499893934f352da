// Provides a program without installing it. If the program is not on the PATH, its Debian packages
// are unpacked into a cache folder. That needs no root privileges.

import { execFile } from "node:child_process";
import { constants, existsSync, globSync } from "node:fs";
import { access, chmod, mkdir, mkdtemp, readdir, rename, rm } from "node:fs/promises";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { root } from "@quorate/repo/workspace";

export const execute = promisify(execFile);
const downloadWithinMs = 120_000;

/** A program, and the Debian packages that provide it. */
export type DebianProgram = {
  /** The name of the executable file. */
  readonly program: string;
  /** The path inside the package, such as `usr/bin/strace`. A `*` stands for a version. */
  readonly path: string;
  /** If true, Debian installs the program in a folder that is not on the PATH. */
  readonly isOutsidePath?: boolean;
  /** The packages to unpack. Their dependencies are added if the system lacks them. */
  readonly packages: readonly string[];
};

type DebianFile = Pick<DebianProgram, "path" | "packages">;

/** A program that can be started. */
export type ProvidedProgram = {
  readonly path: string;
  /**
   * The `LD_LIBRARY_PATH` for the program, including the folders that this process uses. Empty for
   * an installed program.
   */
  readonly libraries: string;
};

/**
 * Finds the program, or unpacks its packages into the cache. Rejects with the output of apt-get or
 * dpkg-deb.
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

/** Returns the path of a file in the cache. Unpacks its packages if the file is not there yet. */
export async function provideFile(wanted: DebianFile, cache: string): Promise<string> {
  if (pathIn(cache, wanted) === undefined) await unpackPackages(wanted, cache);
  const path = pathIn(cache, wanted);
  if (path === undefined) throw new Error(`the packages in ${cache} lack ${wanted.path}.`);
  return path;
}

/** Returns the path of the program's latest version in a tree of installed or unpacked packages. */
function pathIn(tree: string, { path }: DebianFile): string | undefined {
  const latest = globSync(path, { cwd: tree }).toSorted().at(-1);
  return latest === undefined ? undefined : join(tree, latest);
}

/** Returns the path of a program on the `PATH` or in the `sbin` folders. */
export async function findInstalled(program: string): Promise<string | undefined> {
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== "");
  for (const folder of [...folders, "/usr/sbin", "/usr/local/sbin"]) {
    if (await isProgram(join(folder, program))) return join(folder, program);
  }
  return undefined;
}

/** Returns the folder in which the download with this name is kept. */
export function cacheFolder(name: string): string {
  return join(root, "node_modules/.cache/quorate", name);
}

/**
 * Unpacks the packages beside the cache, and then renames the result. Two processes can therefore
 * do this at the same time.
 */
async function unpackPackages(wanted: DebianFile, cache: string): Promise<void> {
  if ((await findInstalled("apt-get")) === undefined) {
    throw new Error("this system has no apt-get. Use its own package manager (macOS: brew).");
  }
  await mkdir(dirname(cache), { recursive: true });
  const work = await mkdtemp(`${cache}-`);
  try {
    // If apt runs as root, it may download as another user, who needs access to this folder.
    await chmod(work, 0o755);
    await download(wanted.packages, work);
    const archives = (await readdir(work)).filter((name) => name.endsWith(".deb"));
    if (archives.length === 0) throw new Error("apt-get downloaded nothing.");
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
 * Downloads the packages into `work`. If that fails with the system's package lists, fetches
 * separate lists, which needs no root privileges.
 */
async function download(packages: readonly string[], work: string): Promise<void> {
  const commonArgs = ["-q", "-o", "APT::Sandbox::User=root", "-o", "Acquire::Retries=3"];
  const get = (...args: readonly string[]) =>
    execute("apt-get", [...commonArgs, ...args], { cwd: work, timeout: downloadWithinMs });
  /** Returns the packages and their missing dependencies, by a simulated installation. */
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

/** Returns true if the path is executable. */
async function isProgram(path: string): Promise<boolean> {
  return access(path, constants.X_OK).then(
    () => true,
    () => false,
  );
}

/**
 * Returns the `LD_LIBRARY_PATH` for an unpacked tree. It includes the folders that this process
 * uses, because the program may start other programs that need them.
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
