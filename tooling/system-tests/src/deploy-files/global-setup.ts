// Runs once before `test:deploy`: checks the engine, and makes the folder of the packed projects.
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { Shell } from "./shell.ts";

export async function setup(): Promise<() => void> {
  // The set-up with standbys needs no engine. The other tests report a missing variable themselves.
  if (process.env["QUORATE_TEST_DOCKER_HOST"]) {
    await new Shell(".").run("docker version && docker compose version");
  }
  const folder = temporaryFolder("projects");
  process.env["QUORATE_TEST_PROJECTS"] ||= folder.path;
  return () => folder[Symbol.dispose]();
}
