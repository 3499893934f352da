// Implements `pnpm mix`, which simulates a rolling upgrade from another version to the working
// tree, followed by a rollback.

import { join } from "node:path";
import { messageOf } from "@quorate/contracts";
import { run } from "@quorate/repo/run";
import { root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { type Installed, mixWith } from "./builds.ts";
import { installCommit } from "./from-commit.ts";
import { installedVersions, installPublished } from "./from-registry.ts";

const usage = `Usage: pnpm mix COMMIT [OPTION…]
       pnpm mix npm:VERSION[,PACKAGE@VERSION…] [OPTION…]

Simulates a rolling upgrade from another version to the working tree, followed by a rollback.
Accepts the same options as quorate-simulate, such as --seeds 200.
See tooling/release/src/versions/README.md for details.

Exits with 0 if every property held, 1 if one was violated, or 2 if the versions couldn't be mixed.`;

// Exit explicitly, because the default signal handlers would leave the temporary directory behind.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(2));

process.exitCode = await main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(messageOf(error));
  return 2;
});

async function main([version, ...options]: readonly string[]): Promise<number> {
  if (version === undefined || version.startsWith("-")) throw new Error(usage);
  using folder = temporaryFolder("mix");
  const other = await install(version, folder.path);
  const { file } = await mixWith(other);
  console.error(`Mixing ${other.name} with the working tree`);
  const simulator = join(root, "packages/simulator/src/cli.ts");
  const args = ["--conditions=quorate-source", simulator, "--builds", file, ...options];
  return await run({ program: process.execPath, args });
}

async function install(version: string, folder: string): Promise<Installed> {
  if (!version.startsWith("npm:")) {
    return installCommit({ repository: root, commit: version }, folder);
  }
  const installed = await installPublished(version.slice("npm:".length), folder);
  console.error(`Installed ${installedVersions(folder).join(", ")}`);
  return installed;
}
