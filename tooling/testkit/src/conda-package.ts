// Provides the programs whose Debian 12 packages are too old, by downloading them from conda-forge
// unless a recent version is already installed.

import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { cacheFolder, execute, findInstalled } from "./debian-package.ts";

/** The package that contains each program, and the oldest version that has what we need. */
export const condaPrograms = {
  // `rclone serve s3` is the S3 server in tests.
  rclone: { name: "rclone", version: "1.73" },
  // The benchmarks use `INCREX`.
  "redis-server": { name: "redis-server", version: "8.8" },
  "redis-benchmark": { name: "redis-server", version: "8.8" },
} as const;

export type CondaProgram = keyof typeof condaPrograms;

/** Resolves to the program's path. If it isn't available, the error explains how to install it. */
export async function provideFromConda(program: CondaProgram): Promise<string> {
  const { name, version } = condaPrograms[program];
  const cache = cacheFolder(`${name}-${version}`);
  const cached = join(cache, "bin", program);
  if (existsSync(cached)) return cached;
  const installed = await findInstalled(program);
  if (installed !== undefined && (await isAtLeast(installed, version))) return installed;
  const micromamba = await findInstalled("micromamba");
  if (micromamba === undefined) {
    throw new Error(
      `${program} isn't available. Install ${name} ${version} or later, or install micromamba ` +
        "so that it can be downloaded",
    );
  }
  await mkdir(dirname(cache), { recursive: true });
  const work = await mkdtemp(`${cache}-`);
  try {
    const place = ["--prefix", join(work, "tree"), "-c", "conda-forge"];
    const args = ["create", "--yes", "--quiet", ...place, `${name}=${version}`];
    await execute(micromamba, args, { timeout: 300_000 });
    // The rename is atomic, so it only fails harmlessly if another process got there first.
    await rename(join(work, "tree"), cache).catch((error: unknown) => {
      if (!existsSync(cached)) throw error;
    });
    return cached;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Finds the version number in the output of `--version`. */
export function versionIn(output: string): string | undefined {
  return /\d+(\.\d+)+/.exec(output)?.[0];
}

async function isAtLeast(path: string, version: string): Promise<boolean> {
  const { stdout } = await execute(path, ["--version"]);
  return (versionIn(stdout) ?? "").localeCompare(version, "en", { numeric: true }) >= 0;
}
