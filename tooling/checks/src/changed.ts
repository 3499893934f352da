// The program behind `pnpm test:changed`: the steps of `pnpm test`, but only for the packages and
// tests that the changes of this branch can affect.
import { parseArgs } from "node:util";
import { finish, nothing } from "./report.ts";
import { affectsEverything, select, type Selected } from "./selection.ts";
import { runSteps } from "./steps.ts";
import { changesSince, mergeBase, readPackages } from "./working-tree.ts";
import { root } from "./workspace.ts";

const usage = "Usage: pnpm test:changed [COMMIT] [--list]";

const { base, isList } = readArguments();
const changes = changesSince(root, base);
const packages = readPackages(root);
const selection = select(changes, packages);

console.log(`Files changed since ${base.slice(0, 10)}: ${changes.length}`);
const shared = changes.find(({ path }) => affectsEverything(path, packages));
if (shared !== undefined) console.log(`${shared.path} can affect every package.`);
if (changes.length === 0) console.log("To include commits, name an earlier one, such as HEAD~1.");
for (const each of selection) console.log(describeSelected(each));

if (!isList) finish(selection.length === 0 ? nothing : await runSteps(selection));

/** Ends the process if the arguments are wrong. */
function readArguments(): { readonly base: string; readonly isList: boolean } {
  try {
    const options = { list: { type: "boolean", default: false } } as const;
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    if (positionals.length > 1) throw new Error("Name at most one commit.");
    return { base: mergeBase(root, positionals[0]), isList: values.list };
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n${usage}`);
    return process.exit(2);
  }
}

function describeSelected({ folder, tests }: Selected): string {
  return `${folder.padEnd(28)} ${tests === "all" ? "all tests" : tests.join(" ")}`;
}
