// Entry point for `pnpm spin`. Checks the models named on the command line (by default, all of
// them) with their large bounds, and prints the results as a table. Exits with code 1 if a property
// is violated, a goal isn't reached, or a search is incomplete.
import { Argument, Command } from "commander";
import { dateAndCommit } from "../date-and-commit.ts";
import { type Model, models, type Settings } from "./models.ts";
import { provideTools } from "./tools.ts";
import { Verifier } from "./verifier.ts";

const names = models.map(({ name }) => name);
const { args } = new Command("pnpm spin")
  .description(
    "Exhaustively checks the models in tooling/verification/spin, using their large bounds.",
  )
  .addArgument(new Argument("[model...]", "models to check (default: all)").choices(names))
  .showHelpAfterError()
  .parse();
const chosen = models.filter(({ name }) => args.length === 0 || args.includes(name));

const tools = await provideTools();
console.log(`${dateAndCommit(import.meta.dirname)}\n`);
printRow("model", "bounds", "states", "result");
printRow("---", "---", "---:", "---");
for (const model of chosen) await searchAll(model);

async function searchAll(model: Model): Promise<void> {
  using verifier = new Verifier(model, tools, { depth: 2_000_000, memoryMb: 4000, tableBits: 26 });
  await verifier.compile();
  for (const bounds of model.long) {
    const { states, violated, unreached } = await verifier.search(bounds);
    const cells = [model.name, describe(bounds), states.toLocaleString("en")];
    if (violated !== undefined) {
      printRow(...cells, `**violates ${violated}**`);
      console.log(`\n${await verifier.trail(bounds)}\n`);
      process.exitCode = 1;
    } else if (unreached.length > 0) {
      printRow(...cells, `**does not reach ${unreached.join(", ")}**`);
      process.exitCode = 1;
    } else {
      printRow(...cells, "complete, no violation");
    }
  }
}

function describe(bounds: Settings): string {
  return Object.entries(bounds)
    .map(([bound, value]) => `${bound}=${value}`)
    .join(" ");
}

function printRow(...cells: readonly string[]): void {
  console.log(`| ${cells.join(" | ")} |`);
}
