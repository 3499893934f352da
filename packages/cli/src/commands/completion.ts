// Implements `completion`, which prints a completion script for bash, zsh or fish. The scripts call
// back into the CLI for suggestions, so they don't need regenerating after an upgrade.

import { Argument, type Command, type Option } from "commander";
import type { Cli } from "../program/cli.ts";

/**
 * The completion script for each shell. They all fall back to file names if the CLI doesn't suggest
 * anything.
 */
const scripts = {
  bash: (name: string) => `_${name}() {
  COMPREPLY=($(${name} complete -- "\${COMP_WORDS[@]:1:COMP_CWORD}" | cut -f1))
}
complete -o default -F _${name} ${name}
`,
  zsh: (name: string) => `_${name}() {
  local -a found=(\${(f)"$(${name} complete -- "\${(@)words[2,CURRENT]}" | tr '\\t' :)"})
  if (( $#found )); then _describe ${name} found; else _files; fi
}
compdef _${name} ${name}
`,
  fish: (name: string) => `function __${name}
  set -l word (commandline -ct)
  ${name} complete -- (commandline -opc)[2..] "$word" | grep .; or __fish_complete_path "$word"
end
complete -c ${name} -f -a '(__${name})'
`,
};

/** Registers `completion`, along with the hidden `complete` command that the scripts call. */
export function addCompletion({ program, io }: Cli): void {
  const name = program.name();
  program
    .command("completion")
    .addArgument(new Argument("<shell>").choices(Object.keys(scripts)))
    .description("print a shell completion script for bash, zsh or fish")
    .addHelpText("after", `\nIn ~/.bashrc:   eval "$(${name} completion bash)"`)
    .addHelpText("after", `In ~/.zshrc:    eval "$(${name} completion zsh)"   (after compinit)`)
    .addHelpText("after", `In config.fish: ${name} completion fish | source`)
    .action((shell: keyof typeof scripts) => io.stdout(scripts[shell](name)));

  program.command("complete [words...]", { hidden: true }).action((words: readonly string[]) => {
    const word = words.at(-1) ?? "";
    for (const candidate of candidates(program, words.slice(0, -1), word)) {
      if (candidate.startsWith(word)) io.stdout(`${candidate}\n`);
    }
  });
}

/**
 * Returns the words that can follow `before`. If a word has a description, it comes after a tab.
 */
function candidates(program: Command, before: readonly string[], word: string): readonly string[] {
  let command = program;
  let awaitsValue: Option | undefined;
  // Skip "=", because bash splits --flag=value into three words.
  for (const typed of before.filter((each) => each !== "=")) {
    if (awaitsValue === undefined) {
      command = command.commands.find((subcommand) => subcommand.name() === typed) ?? command;
    }
    awaitsValue = [...command.options, ...program.options].find(
      ({ required, long, short }) => required && (long === typed || short === typed),
    );
  }
  if (awaitsValue !== undefined) return valuesOf(awaitsValue);
  const help = command.createHelp();
  if (word.startsWith("-")) {
    return help.visibleOptions(command).map((option) => `${option.long}\t${option.description}`);
  }
  const subcommands = help
    .visibleCommands(command)
    .map((subcommand) => `${subcommand.name()}\t${subcommand.description()}`);
  const choices = command.registeredArguments.flatMap(({ argChoices = [] }) => argChoices);
  return [...subcommands, ...choices];
}

/**
 * Returns an option's allowed values, taken from its choices or from a placeholder such as `<a|b>`.
 */
function valuesOf({ argChoices, flags }: Option): readonly string[] {
  return argChoices ?? /<(\w+(?:\|\w+)+)>/.exec(flags)?.[1]?.split("|") ?? [];
}
