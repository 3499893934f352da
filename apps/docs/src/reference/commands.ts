// Converts the CLI's command tree to plain data, using the same text as `--help`.
import type { CommandContext } from "@quorate/cli";
import type { ServiceState } from "@quorate/counter";

export type Command = CommandContext<ServiceState>["program"];

/** A positional argument or a flag. */
export interface Parameter {
  readonly name: string;
  readonly description: string;
}

export interface CommandEntry {
  /** The subcommand names that follow `quorate`. Empty for the root command. */
  readonly words: readonly string[];
  readonly usage: string;
  readonly description: string;
  readonly parameters: readonly Parameter[];
}

/**
 * Describes a command and all of its visible subcommands, in the order that `--help` lists them.
 */
export function describeCommands(command: Command, words: readonly string[] = []): CommandEntry[] {
  const help = command.createHelp();
  const args = help.visibleArguments(command).map((argument) => ({
    name: help.argumentTerm(argument),
    description: help.argumentDescription(argument),
  }));
  const options = help.visibleOptions(command).filter(({ long }) => long !== "--help");
  const flags = options.map((option) => ({
    name: help.optionTerm(option),
    description: help.optionDescription(option),
  }));
  const entry = {
    words,
    usage: help.commandUsage(command),
    description: command.description(),
    parameters: [...args, ...flags],
  };
  const children = help.visibleCommands(command).filter((child) => child.name() !== "help");
  return [entry, ...children.flatMap((child) => describeCommands(child, [...words, child.name()]))];
}
