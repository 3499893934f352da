// Copies one of the sqlite-tools projects to a temporary directory and installs its pinned
// dependencies.

import { cpSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { run } from "@quorate/testkit/processes";

/** The `NODE_OPTIONS` value that preloads the driver. */
export const PRELOAD = "--import @quorate/better-sqlite3/register";

export async function install(
  source: "sqlite-tools" | "sqlite-tools/strapi" | "sqlite-tools/hocuspocus",
  project: string,
): Promise<void> {
  cpSync(join(import.meta.dirname, "../..", source), project, { recursive: true });
  // The projects' package.json files refer to the workspace packages through this symlink.
  symlinkSync(join(root, "packages"), join(project, "quorate"));
  await run(["pnpm", "install", "--frozen-lockfile"], { cwd: project });
}
