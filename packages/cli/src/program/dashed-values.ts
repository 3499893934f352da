// Allows a command's values to start with a dash. By default, Commander rejects `-----BEGIN` as an
// unknown option, and it treats `-Value` as `-V`, so it prints the version and exits successfully.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Command } from "commander";

const withDashedValues = new WeakSet<Command>();
/**
 * Arguments that match this are always treated as options, so that a misspelled option is never
 * stored as a value.
 */
const optionPattern = /^(?:-h$|--[a-z][\w-]*(?:=|$))/i;

/**
 * Allows every argument except the first to start with a dash, and returns the command. Values that
 * look like `--word` or match a short option still need a `--` in front of them. Each of the
 * command's options must take at most one value.
 */
export function allowDashedValues(command: Command): Command {
  checkArgument(schema.port("a Commander command", "showHelpAfterError"), "command", command);
  withDashedValues.add(command);
  return command.showHelpAfterError(
    "(run with --help to list commands and options; put -- before any value that looks like an " +
      "option)",
  );
}

/** Moves the positional arguments after a `--` if the command uses `allowDashedValues`. */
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
      // The option's value is missing. Leave the arguments alone, or the `--` we insert would be
      // taken as its value.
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
  // In any other position, the only operand that can start with a dash is a negative number.
  return command.commands.length === 0 && !/^-[^\d.]/.test(word);
}
