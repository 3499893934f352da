// Installs the tools of the folder sqlite-tools into a temporary project, in their pinned versions.

import { cpSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { run } from "@quorate/testkit/processes";

/** Every import of `better-sqlite3` in `project` then loads the driver of this workspace. */
export async function installTools(project: string): Promise<void> {
  cpSync(join(import.meta.dirname, "../../sqlite-tools"), project, { recursive: true });
  symlinkSync(join(root, "packages"), join(project, "quorate"));
  await run(["pnpm", "install", "--frozen-lockfile"], { cwd: project });
}
