// Provides rclone, whose `serve s3` command is used as the S3 server in tests. Debian 12's version
// doesn't have that command, so we download it from conda-forge if necessary.

import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { cacheFolder, execute, findInstalled } from "../debian-package.ts";

/**
 * Resolves to the path of the rclone executable. If it isn't available, the error explains how to
 * install it.
 */
export async function provideRclone(): Promise<string> {
  const cache = cacheFolder("rclone");
  const cached = join(cache, "rclone");
  if (existsSync(cached)) return cached;
  const installed = await findInstalled("rclone");
  if (installed !== undefined && (await servesS3(installed))) return installed;
  const micromamba = await findInstalled("micromamba");
  if (micromamba === undefined) {
    throw new Error(
      "no S3 server is available. Install rclone 1.73 or later, or install micromamba so that " +
        "it can be downloaded",
    );
  }
  await mkdir(cache, { recursive: true });
  const work = await mkdtemp(join(cache, "download-"));
  try {
    const place = ["--prefix", join(work, "tree"), "-c", "conda-forge"];
    const options = { timeout: 300_000 };
    await execute(micromamba, ["create", "--yes", "--quiet", ...place, "rclone=1.73"], options);
    // rclone is a single file, so an atomic rename makes it safe for two processes to do this
    // concurrently.
    await rename(join(work, "tree/bin/rclone"), cached);
    return cached;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

async function servesS3(rclone: string): Promise<boolean> {
  const { stdout } = await execute(rclone, ["serve", "--help"]);
  return /^\s+s3\s/m.test(stdout);
}
