// Runs once before `test:deploy`: checks the engine, and makes the folder of the packed projects.
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { Shell } from "./shell.ts";

export async function setup(): Promise<() => void> {
  await new Shell(".").run("docker version && docker compose version");
  const folder = temporaryFolder("projects");
  process.env["QUORATE_TEST_PROJECTS"] ||= folder.path;
  return () => folder[Symbol.dispose]();
}
