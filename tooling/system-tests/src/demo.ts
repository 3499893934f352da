// The program behind `pnpm demo`: builds the demo, and runs it.
import { run } from "@quorate/repo/run";
import { setup as provideNatsServer } from "@quorate/testkit/provide-nats-server";

const demoArgs = process.argv.slice(2);
const buildArgs = ["run", "build", "--filter=@quorate/demo", "--output-logs=errors-only"];
console.error("Building the packages. The first time, this takes up to a minute…");
process.exitCode = await run({ program: "turbo", args: buildArgs, output: "onFailure" });
if (process.exitCode === 0) {
  if (demoArgs.some((arg) => /^(--transport=)?nats$/.test(arg))) await provideNatsServer();
  process.exitCode = await run({
    program: process.execPath,
    args: ["apps/demo/dist/main.js", ...demoArgs],
  });
}
