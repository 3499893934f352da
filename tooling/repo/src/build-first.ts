// Builds the packages before running any tests that start processes from them. Without this,
// running a single package's tests directly could test an outdated build.
import { relative } from "node:path";
import { run } from "./run.ts";
import { root } from "./workspace.ts";

export async function setup(): Promise<void> {
  // Turbo has already built whatever its own tasks depend on.
  if ("TURBO_HASH" in process.env) return;
  const args = ["run", "build", `--filter={./${relative(root, process.cwd())}}...`];
  // Don't pass on Vitest's environment variables, because they would make Vite build the website in
  // development mode.
  const { PATH, HOME, SITE_URL } = process.env;
  const env = { PATH, HOME, SITE_URL };
  const exitCode = await run({ program: "turbo", args, env, output: "onFailure" });
  if (exitCode !== 0) throw new Error("the build failed; see its output above");
}
