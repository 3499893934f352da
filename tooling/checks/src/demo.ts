// The program behind `pnpm demo`: builds what the demo needs without a word, then becomes the demo.
import { setup as provideNatsServer } from "../../programs/src/provide-nats-server.ts";
import { run } from "./run.ts";

// Ctrl-C reaches the demo by itself; this process only waits for it to end.
process.on("SIGINT", () => {});
process.on("SIGTERM", () => {});

const demoArgs = process.argv.slice(2);
const buildArgs = ["run", "build", "--filter=@quorate/demo", "--output-logs=errors-only"];
process.exitCode = await run({ program: "turbo", args: buildArgs, quiet: true });
if (process.exitCode === 0) {
  if (demoArgs.some((arg) => /^(--transport=)?nats$/.test(arg))) await provideNatsServer();
  process.exitCode = await run({
    program: process.execPath,
    args: ["apps/demo/dist/main.js", ...demoArgs],
  });
}
