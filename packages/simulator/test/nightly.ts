// Implements `pnpm nightly`, which runs `quorate-simulate` with different seeds each day. Any
// arguments are passed through, so you can override the seeds with `--first` and `--seeds`.
import { chooseNightlySeed, moveSeed } from "@quorate/repo/seeds";

console.log(`QUORATE_SEED=${chooseNightlySeed()}`);
const defaults = { "--first": moveSeed(1), "--seeds": 200_000, "--goals": 100 };
const given = new Set(process.argv.map((word) => word.split("=")[0]));
for (const [flag, value] of Object.entries(defaults)) {
  if (!given.has(flag)) process.argv.push(`${flag}=${value}`);
}
process.argv.push("--keep-going");
await import("../src/cli.ts");
