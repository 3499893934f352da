// The `mix` stage runs `pnpm mix` to simulate mixed-version clusters, in which some nodes run the
// release from the local registry and others run the working tree.
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { run } from "@quorate/testkit/processes";
import { check } from "./checks.ts";
import type { Rehearsal } from "./rehearsal.ts";

export async function checkMix({ publisher }: Pick<Rehearsal, "publisher">): Promise<void> {
  const main = join(root, "tooling/release/src/versions/main.ts");
  const args = ["--conditions=quorate-source", main, "npm:latest", "--seeds=5", "--workers=1"];
  await check("the published release and the working tree interoperate in simulated clusters", () =>
    run([process.execPath, ...args], { cwd: root, env: publisher }),
  );
}
