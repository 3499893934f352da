// Lets the values of a command begin with a dash. Commander would reject `-----BEGIN` as an unknown
// option. It would read `-Value` as `-V`, print the version, and end with success.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Command } from "commander";

const withDashedValues = new WeakSet<Command>();
/** Such a word stays an option, so that a misspelled option is never stored as a value. */
const optionPattern = /^(?:-h$|--[a-z][\w-]*(?:=|$))/i;

/**
 * Lets all arguments of a command but the first begin with a dash, and returns the command. A value
 * that looks like `--word` or equals a short option still needs `--` before it. Each option of the
 * command must take either no value or exactly one.
 */
export function allowDashedValues(command: Command): Command {
  checkArgument(schema.port("command of commander", "showHelpAfterError"), "command", command);
  withDashedValues.add(command);
  return command.showHelpAfterError(
    "(--help lists commands and options; put -- before a value that looks like an option)",
  );
}

/** Moves the arguments of a command with `allowDashedValues` behind `--`. */
export function separateValues(program: Command, argv: readonly string[]): readonly string[] {
  let command = program;
  const options = [...program.options];
  const unread = [...argv];
  const others: string[] = [];
  const operands: string[] = [];
  for (let word = unread.shift(); word !== undefined && word !== "--"; word = unread.shift()) {
    const subcommand = command.commands.find((each) => each.name() === word);
    const option = options.find(({ short, long }) => word === short || word === long);
    if (subcommand !== undefined) {
      command = subcommand;
      options.push(...command.options);
      others.push(word);
    } else if (option?.required === true) {
      const value = unread.shift();
      // Otherwise `--` would become the missing value.
      if (value === undefined) return argv;
      others.push(word, value);
    } else if (option === undefined && isOperand(word, command, operands.length)) {
      operands.push(word);
    } else {
      others.push(word);
    }
  }
  return withDashedValues.has(command) ? [...others, "--", ...operands, ...unread] : argv;
}

function isOperand(word: string, command: Command, position: number): boolean {
  const expectsValue = position > 0 && position < command.registeredArguments.length;
  if (expectsValue) return !optionPattern.test(word);
  // Elsewhere, only a negative number may begin with a dash.
  return command.commands.length === 0 && !/^-[^\d.]/.test(word);
}
