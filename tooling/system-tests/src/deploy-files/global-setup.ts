// Global setup for `test:deploy`. Checks that Docker is working and creates the directory that
// caches the packed projects.
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { Shell } from "./shell.ts";

export async function setup(): Promise<() => void> {
  // Docker is optional here because the standby tests don't use it. The tests that do need it
  // report the missing environment variable themselves.
  if (process.env["QUORATE_TEST_DOCKER_HOST"]) {
    await new Shell(".").run("docker version && docker compose version");
  }
  const folder = temporaryFolder("projects");
  process.env["QUORATE_TEST_PROJECTS"] ||= folder.path;
  return () => folder[Symbol.dispose]();
}
