// Checks the `quorate` commands in the documentation by passing them through the real CLI's
// argument parser, without running them.
import { runProgram } from "@quorate/cli/fixtures";
import { program } from "@quorate/counter/main";
import type { Command } from "commander";
import { parse } from "shell-quote";
import { describeProblem, type Snippet } from "./snippets.ts";

/** Matches the ways that the docs invoke the CLI. `shop.ts` is the example for `@quorate/cli`. */
const call =
  /(?:^|\s)(?:(?:npx )?quorate(?:-counter)?|npx @quorate\/(?:cli|counter)|node shop\.ts) (?=\S)/;

/**
 * Matches `quorate` being used with a subcommand that only exists in `quorate-counter`. All other
 * subcommands are the same in both.
 */
const serviceCall = /(?<![\w/-])(?:quorate|@quorate\/cli) (?:start|config|counter|register)\b/;

/** Returns the problems with CLI commands in both shell blocks and inline code. */
export async function commandProblems(snippets: readonly Snippet[]): Promise<readonly string[]> {
  const { command } = await parseOnly(["--version"]);
  const problems: string[] = [];
  for (const snippet of snippets) {
    const found = snippet.kind === "sh" ? await scriptProblems(snippet.code) : [];
    if (snippet.kind === "inline") found.push(...mentionProblems(command, snippet.code));
    const misplaced = ["sh", "inline"].includes(snippet.kind) && serviceCall.exec(snippet.code);
    if (misplaced) {
      found.push(`${misplaced[0]}: this command is only available in \`quorate-counter\``);
    }
    problems.push(...found.map((problem) => describeProblem(snippet, problem)));
  }
  return problems;
}

async function scriptProblems(script: string): Promise<string[]> {
  const problems: string[] = [];
  for (const words of callsIn(script)) {
    const { error } = await parseOnly(words);
    if (error !== undefined) problems.push(`quorate ${words.join(" ")}: ${error}`);
  }
  return problems;
}

/** Returns the arguments of each CLI invocation in a script. Shell variables all expand to "1". */
export function callsIn(script: string): readonly (readonly string[])[] {
  const lines = script.replaceAll("\\\n", " ").split("\n");
  return lines.flatMap((line) => {
    const commands: string[][] = [[]];
    for (const token of parse(line, () => "1")) {
      if (typeof token === "string") commands.at(-1)?.push(token);
      else if ("pattern" in token) commands.at(-1)?.push(token.pattern);
      else commands.push([]);
    }
    return commands.flatMap(argumentsOf);
  });
}

function argumentsOf(command: readonly string[]): readonly (readonly string[])[] {
  // For `kubectl exec`, the command to check is whatever follows `--`.
  if (command[0] === "kubectl" && command.includes("--")) {
    return argumentsOf(command.slice(command.indexOf("--") + 1));
  }
  // Skip any shell keywords, `sudo` and variable assignments in front of the program name.
  const start = command.findIndex((word) => !/^(do|then|sudo|\w+=.*)$/.test(word));
  const words = command.slice(start);
  const name = call.exec(words.join(" "));
  if (name?.index !== 0) return [];
  return [words.slice(name[0].trim().split(" ").length)];
}

/** Parses and validates the arguments, but aborts before the command's action runs. */
async function parseOnly(words: readonly string[]) {
  const captured = Promise.withResolvers<Command>();
  let isAccepted = false;
  const { exitCode, stderr } = await runProgram(
    {
      ...program,
      async commands(cli) {
        captured.resolve(cli.program);
        cli.program.hook("preAction", () => {
          isAccepted = true;
          throw new Error("Aborting before the command's action runs.");
        });
        await program.commands?.(cli);
      },
    },
    words,
  );
  const error = isAccepted || exitCode === 0 ? undefined : stderr.split("\n")[0];
  return { command: await captured.promise, error };
}

/** Checks only the command and option names, because inline mentions often omit the arguments. */
function mentionProblems(root: Command, text: string): readonly string[] {
  const name = call.exec(text);
  if (name?.index !== 0) return [];
  const [own = ""] = text.slice(name[0].length).split(/ (?:--|\\?\|) /);
  const path = [root];
  for (const word of own.split(" ")) {
    const { commands } = path.at(-1) ?? root;
    if (word.startsWith("-")) {
      const options = path.flatMap((each) => each.createHelp().visibleOptions(each));
      const flags = options.flatMap(({ long, short }) => [long, short]);
      if (!flags.includes(word.split("=")[0])) return [`${text}: unknown option \`${word}\``];
    } else if (commands.length > 0 && /^[a-z-]+$/.test(word)) {
      const command = commands.find((each) => each.name() === word);
      if (command === undefined) return [`${text}: unknown command \`${word}\``];
      path.push(command);
    }
  }
  return [];
}
