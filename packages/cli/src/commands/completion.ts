// quorate completion bash|zsh|fish. The scripts get their candidates from the program, so they stay correct after an upgrade.

import { Argument, type Command, type Option } from "commander";
import type { Cli } from "../program/cli.ts";

// Without candidates, each script completes file names.
const scripts = {
  bash: `_quorate() { COMPREPLY=($(quorate complete -- "\${COMP_WORDS[@]:1:COMP_CWORD}" | cut -f1)); }
complete -o default -F _quorate quorate
`,
  zsh: `_quorate() {
  local -a found=(\${(f)"$(quorate complete -- "\${(@)words[2,CURRENT]}" | tr '\\t' :)"})
  if (( $#found )); then _describe quorate found; else _files; fi
}
compdef _quorate quorate
`,
  fish: `function __quorate
  set -l word (commandline -ct)
  quorate complete -- (commandline -opc)[2..] "$word" | grep .; or __fish_complete_path "$word"
end
complete -c quorate -f -a '(__quorate)'
`,
};

/** Adds the command that prints a script, and the hidden one that the script calls. */
export function addCompletion({ program, io }: Cli): void {
  program
    .command("completion")
    .addArgument(new Argument("<shell>").choices(Object.keys(scripts)))
    .description("print the script that completes commands in bash, zsh or fish")
    .addHelpText("after", '\nIn ~/.bashrc:   eval "$(quorate completion bash)"')
    .addHelpText("after", 'In ~/.zshrc:    eval "$(quorate completion zsh)"   (after compinit)')
    .addHelpText("after", "In config.fish: quorate completion fish | source")
    .action((shell: keyof typeof scripts) => io.stdout(scripts[shell]));
  program.command("complete [words...]", { hidden: true }).action((words: readonly string[]) => {
    const word = words.at(-1) ?? "";
    const lines = candidates(program, words.slice(0, -1), word).filter((line) =>
      line.startsWith(word),
    );
    io.stdout(lines.map((line) => `${line}\n`).join(""));
  });
}

/** Returns the words that may follow, each with a tab and its description if it has one. */
function candidates(program: Command, before: readonly string[], word: string): readonly string[] {
  let command = program;
  let pending: Option | undefined;
  // Bash splits --flag=value and HOST:PORT into three words.
  for (const each of before.filter((one) => one !== "=")) {
    if (pending === undefined)
      command = command.commands.find((one) => one.name() === each) ?? command;
    const known = [...command.options, ...program.options];
    pending = known.find(
      ({ required, long, short }) => required && (long === each || short === each),
    );
  }
  if (pending !== undefined)
    return pending.argChoices ?? /<(\w+(?:\|\w+)+)>/.exec(pending.flags)?.[1]?.split("|") ?? [];
  const help = command.createHelp();
  if (word.startsWith("-"))
    return help.visibleOptions(command).map((one) => `${one.long}\t${one.description}`);
  const commands = help
    .visibleCommands(command)
    .map((one) => `${one.name()}\t${one.description()}`);
  return [...commands, ...command.registeredArguments.flatMap(({ argChoices = [] }) => argChoices)];
}
