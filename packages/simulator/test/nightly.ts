// The program behind `pnpm nightly`, which runs `quorate-simulate` on a different set of seeds each
// day. Its own arguments come last, so `--first` and `--seeds` override the defaults.
import { chooseNightlySeed, moveSeed } from "@quorate/repo/seeds";

console.log(`QUORATE_SEED=${chooseNightlySeed()}`);
const seeds = [`--first=${moveSeed(1)}`, "--seeds=200000"];
process.argv.splice(2, 0, ...seeds, "--keep-going", "--goals=100");
await import("../src/cli.ts");
