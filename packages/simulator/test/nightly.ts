// Implements `pnpm nightly`, which runs `quorate-simulate` with different seeds each day. Any
// arguments are passed through, so you can override the seeds with `--first` and `--seeds`.
import { chooseNightlySeed, moveSeed } from "@quorate/repo/seeds";

console.log(`QUORATE_SEED=${chooseNightlySeed()}`);
const seeds = [`--first=${moveSeed(1)}`, "--seeds=200000"];
process.argv.splice(2, 0, ...seeds, "--keep-going", "--goals=100");
await import("../src/cli.ts");
