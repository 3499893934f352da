// Implements `pnpm release-check`, which publishes a copy of the working tree to a local registry
// and then tries out the packages the way a user would. It prints one line per check, followed by
// the totals.
import { mkdirSync, realpathSync } from "node:fs";
import { parseArgs } from "node:util";
import { describeCounts, nothing } from "@quorate/repo/report";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { check, counts } from "./checks.ts";
import { checkContents } from "./contents.ts";
import { checkGitUrl } from "./git-url.ts";
import { checkHosts } from "./hosts.ts";
import { checkInstalls } from "./install.ts";
import { checkMix } from "./mix.ts";
import { checkOwnProjects } from "./own-projects.ts";
import { checkPatch, publish } from "./publish.ts";
import { type Rehearsal, startRehearsal } from "./rehearsal.ts";
import { checkClient, checkRuntimes } from "./runtimes.ts";
import { checkTemplates } from "./templates.ts";

/** The optional stages. The `publish` stage always runs before them. */
const stages: Readonly<Record<string, (rehearsal: Rehearsal) => Promise<void>>> = {
  contents: checkContents,
  install: checkInstalls,
  runtimes: checkRuntimes,
  client: checkClient,
  hosts: checkHosts,
  templates: checkTemplates,
  clone: checkOwnProjects,
  git: checkGitUrl,
  mix: checkMix,
  patch: checkPatch,
};
const names = ["publish", ...Object.keys(stages)];

const { values, positionals } = parseArgs({ strict: false, options: { keep: { type: "string" } } });
const { keep, ...unknown } = values;
if (
  typeof keep === "boolean" ||
  Object.keys(unknown).length > 0 ||
  positionals.some((name) => !names.includes(name))
) {
  console.error("Usage: release-check [STAGE…] [--keep FOLDER]");
  console.error(`Stages: ${names.join(", ")}. See RELEASING.md.`);
  process.exit(2);
}

const folder = keep ?? temporaryFolder("release").path;
mkdirSync(folder, { recursive: true });
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));

await check("all selected stages ran", async () => {
  await using rehearsal = await startRehearsal(realpathSync(folder));
  console.log("\n── publish");
  await publish(rehearsal);
  for (const [name, stage] of Object.entries(stages)) {
    if (positionals.length > 0 && !positionals.includes(name)) continue;
    console.log(`\n── ${name}`);
    await stage(rehearsal);
  }
});
console.log(`\n${describeCounts({ ...nothing, ...counts })}`);
process.exitCode = counts.failed === 0 ? 0 : 1;
