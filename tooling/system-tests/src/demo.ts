// Entry point for `pnpm demo`. Runs the demo directly from source, because building it would take
// longer than the demo itself.
import { spawnSync } from "node:child_process";
import { shareCompileCache } from "@quorate/repo/compile-cache";
import { run } from "@quorate/repo/run";
import { root } from "@quorate/repo/workspace";
import { getProgram } from "@quorate/testkit/programs";
import { setup as provideNatsServer } from "@quorate/testkit/provide-nats-server";

const fromSources = "--conditions=quorate-source";
const demoArgs = process.argv.slice(2);

// Warm the compile cache first. Otherwise the nodes, which all start at once, would each compile
// the same files.
shareCompileCache();
spawnSync(process.execPath, [fromSources, "apps/counter/src/bin.ts", "--version"], { cwd: root });

if (demoArgs.some((arg) => /^(--transport=)?nats$/.test(arg))) await provideNatsServer();
if (/--nodes[= ]2\b/.test(demoArgs.join(" ")) && !process.env["RCLONE"]) {
  // Ignore a failure here, because the demo will explain how to install rclone.
  const rclone = await getProgram("rclone").catch(() => undefined);
  if (rclone !== undefined) process.env["RCLONE"] = rclone.path;
}
process.exitCode = await run({
  program: process.execPath,
  args: [fromSources, "apps/demo/src/main.ts", ...demoArgs],
});
