// The global setup for tiers whose tests start processes from the built packages. Without it,
// running one package's tests directly would check an outdated build.
import { relative } from "node:path";
import { run } from "./run.ts";
import { root } from "./workspace.ts";

export async function setup(): Promise<void> {
  // Turbo has already built whatever its own tasks depend on.
  if ("TURBO_HASH" in process.env) return;
  const args = ["run", "build", `--filter={./${relative(root, process.cwd())}}...`];
  // Leave out Vitest's variables, or Vite would make a development build of the website.
  const { PATH, HOME, LD_LIBRARY_PATH, SITE_URL } = process.env;
  const env = { PATH, HOME, LD_LIBRARY_PATH, SITE_URL, TURBO_TELEMETRY_DISABLED: "1" };
  const exitCode = await run({ program: "turbo", args, env, output: "onFailure" });
  if (exitCode !== 0) throw new Error("the build failed; see its output above");
}
