// The program behind `pnpm format [PATH…]`.
//
// Biome moves the body of a long `if` to its own line, where lint requires braces. Biome's own rule
// would add braces to every body, so oxlint adds them.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { root } from "./workspace.ts";

/** New braces indent their content, which can break more lines. So each pass handles one level. */
const MAX_PASSES = 10;

const paths = process.argv.slice(2);
const config = join(root, "tooling/repo/braces.oxlintrc.json");
const braces = ["--config", config, "--no-error-on-unmatched-pattern", ...paths];

process.exitCode = format() ? 0 : 1;

function format(): boolean {
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    if (!succeeds("biome", ["format", "--write", ...paths], "inherit")) return false;
    if (succeeds("oxlint", braces, "ignore")) return true;
    succeeds("oxlint", ["--fix", ...braces], "ignore");
  }
  // Prints the problems that oxlint could not correct.
  return succeeds("oxlint", braces, "inherit");
}

function succeeds(tool: string, args: readonly string[], stdio: "inherit" | "ignore"): boolean {
  const { status, error } = spawnSync(join(root, "node_modules/.bin", tool), args, { stdio });
  if (error !== undefined) throw error;
  return status === 0;
}
