// Implements `pnpm format [PATH…]`.
//
// Biome moves the body of a long `if` onto its own line, and our lint rules then require braces
// around it. We use oxlint to add them, because Biome's own rule would add braces to every `if`.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { root } from "./workspace.ts";

/**
 * Adding braces indents the body, which can make more lines wrap, so each level of nesting may need
 * another pass.
 */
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
  // Run oxlint once more to print the problems that it couldn't fix.
  return succeeds("oxlint", braces, "inherit");
}

function succeeds(tool: string, args: readonly string[], stdio: "inherit" | "ignore"): boolean {
  const { status, error } = spawnSync(join(root, "node_modules/.bin", tool), args, { stdio });
  if (error !== undefined) throw error;
  return status === 0;
}
