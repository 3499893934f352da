#!/usr/bin/env node
// The command behind `npm create quorate`.

import { createInterface } from "node:readline/promises";
import { parseArgs } from "node:util";
import { codeOf, QuorateError } from "@quorate/contracts";
import { createPackage, reject, templates } from "./create-package.ts";

const templateList = Object.entries(templates)
  .map(([name, { description }]) => `  ${name.padEnd(11)}${description}`)
  .join("\n");
const help = `Usage: npm create quorate [FOLDER] -- [--template TEMPLATE] [--name PACKAGE]

Creates a package in FOLDER, which must be new or empty. The default name is that of the folder.

Templates (default: app):
${templateList}`;

try {
  await main();
} catch (error) {
  const code = codeOf(error);
  if (code === undefined || !(error instanceof Error)) throw error;
  const hint = error instanceof QuorateError ? error.hint : "See --help.";
  console.error(`${error.message} (${code})\n${hint}`);
  const isUsageError = /^(QUORATE_OPTIONS|ERR_PARSE_ARGS)_/.test(code);
  process.exitCode = isUsageError ? 2 : 1;
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      template: { type: "string" },
      name: { type: "string" },
      help: { type: "boolean", short: "h" },
    },
  });
  if (positionals.length > 1) {
    reject(
      `Expected one folder, but got ${positionals.join(" and ")}.`,
      'With npm, write "--" before the options.',
    );
  }
  if (values.help === true) {
    console.log(help);
    return;
  }
  const template = values.template ?? (await ask(`${templateList}\nTemplate`, "app"));
  const folder = positionals[0] ?? (await ask("Folder", `my-quorate-${template}`));
  createPackage({ folder, template, name: values.name });
  console.log(`Created ${folder}. ${nextSteps(folder)}`);
}

/**
 * In a clone, the new package gets version ranges such as `workspace:^`, which npm cannot install.
 * An adapter in the folder `examples` needs no installation, because it finds the packages there.
 */
function nextSteps(folder: string): string {
  const isInClone = process.env["npm_lifecycle_event"] === "create-quorate";
  if (!isInClone) return `Next:\n\n  cd ${folder}\n  npm install\n  npm test`;
  return (
    "An adapter in the folder examples uses the packages of this clone.\n" +
    "Skip the npm commands in its README, and test it with:\n\n" +
    `  npx -y pnpm@12.21.0 example ${folder}/test/conformance.ts`
  );
}

/**
 * Asks a question in the terminal. Returns the default if the reply is empty, or if there is no
 * terminal.
 */
async function ask(question: string, byDefault: string): Promise<string> {
  if (!process.stdin.isTTY) return byDefault;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await terminal
    .question(`${question} (${byDefault}): `)
    .finally(() => terminal.close());
  return answer.trim() === "" ? byDefault : answer.trim();
}
