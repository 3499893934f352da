// Installs a project of the folder sqlite-tools into a temporary folder, in its pinned versions.

import { cpSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { run } from "@quorate/testkit/processes";

/** The value of `NODE_OPTIONS` that preloads the driver from the sources of this workspace. */
export const PRELOAD = "--conditions=quorate-source --import @quorate/better-sqlite3/register";

export async function install(
  source: "sqlite-tools" | "sqlite-tools/strapi" | "sqlite-tools/hocuspocus",
  project: string,
): Promise<void> {
  cpSync(join(import.meta.dirname, "../..", source), project, { recursive: true });
  // The manifests link to the packages of the workspace through this folder.
  symlinkSync(join(root, "packages"), join(project, "quorate"));
  await run(["pnpm", "install", "--frozen-lockfile"], { cwd: project });
}
