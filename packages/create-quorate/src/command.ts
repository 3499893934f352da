// Implements the command line interface: argument parsing, interactive prompts and exit codes.

import { createInterface } from "node:readline/promises";
import { parseArgs } from "node:util";
import { codeOf, QuorateError } from "@quorate/contracts";
import { oneLine, rejectRepeatedOptions, shellWord } from "@quorate/contracts/internal";
import { type NewPackage, reject, templates } from "./create-package.ts";

const templateList = Object.entries(templates)
  .map(([name, { description }]) => `  ${name.padEnd(11)}${description}`)
  .join("\n");
const help = `Usage: npm create quorate [FOLDER] -- [--template TEMPLATE] [--name PACKAGE]

Creates a package in FOLDER, which must be new or empty. The name defaults to the folder's name.

Templates (default: app):
${templateList}`;

/**
 * Prints the error and sets the exit code. Errors without a `code` are unexpected, so they're
 * rethrown.
 */
export function reportError(error: unknown): void {
  const code = codeOf(error);
  if (code === undefined || !(error instanceof Error)) throw error;
  const hint = error instanceof QuorateError ? error.hint : "Run with `--help` for usage.";
  console.error(`${oneLine(error.message)} (${code})\n${hint}`);
  const isUsageError = /^(QUORATE_OPTIONS|ERR_PARSE_ARGS)_/.test(code);
  process.exitCode = isUsageError ? 2 : 1;
}

/** Collects the user's choices, passes them to `create`, and prints the next steps. */
export async function runCommand(create: (wanted: NewPackage) => unknown): Promise<void> {
  const { values, positionals, tokens } = parseArgs({
    tokens: true,
    allowPositionals: true,
    options: {
      template: { type: "string" },
      name: { type: "string" },
      help: { type: "boolean", short: "h" },
    },
  });
  rejectRepeatedOptions(tokens);
  if (positionals.length > 1) {
    reject(
      `Expected one directory, but got ${positionals.join(" and ")}.`,
      "If you're using npm, put `--` before the options.",
    );
  }
  if (values.help === true) {
    console.log(help);
    return;
  }
  const template = values.template ?? (await ask(`${templateList}\nTemplate`, "app"));
  const folder = positionals[0] ?? (await ask("Folder", `my-quorate-${template}`));
  await create({ folder, template, name: values.name });
  const steps = [`cd ${shellWord(folder, "path")}`, "npm install", "npm test"];
  console.log(`Created "${oneLine(folder)}". Next steps:\n\n  ${steps.join("\n  ")}`);
}

/** Prompts the user. Returns the default if the answer is empty or stdin isn't a terminal. */
async function ask(question: string, byDefault: string): Promise<string> {
  if (!process.stdin.isTTY) return byDefault;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await terminal
    .question(`${question} (${byDefault}): `)
    .finally(() => terminal.close());
  return answer.trim() === "" ? byDefault : answer.trim();
}
