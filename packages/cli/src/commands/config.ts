// quorate start, and quorate config check|schema: the commands that take the configuration of a node.

import type { Command } from "commander";
import { configOptions, type Unchecked } from "../config/flags.ts";
import { describeForming } from "../config/forming.ts";
import { loadConfigs } from "../config/load.ts";
import { optional, schemaOf, text } from "../config/option.ts";
import { options } from "../config/options.ts";
import type { Cli } from "../program/cli.ts";
import { addOutputOption } from "../program/options.ts";

type Flags = Unchecked & { readonly config?: string };

const variablesHelp = `
Each key of the file is also a variable: --raft-heartbeat-ms is QUORATE_RAFT_HEARTBEAT_MS.
Flags override variables, and variables override the file. {id} in a path is the id of the node.`;

export function addStartCommand(cli: Cli): void {
  addConfigOptions(cli.program.command("start"))
    .description("run one node of a cluster")
    .action(async (flags: Flags) => {
      cli.exitCode = await cli.io.startNode(fileOf(cli, flags), flags);
    });
}

export function addConfigCommands(cli: Cli): void {
  const config = cli.program
    .command("config")
    .description("check a configuration, or print its JSON schema");
  addConfigOptions(addOutputOption(config.command("check [file]")))
    .description(
      "check the configuration and the certificates of a node; without an id, the configuration of all",
    )
    .action(async (file: string | undefined, flags: Flags) => {
      const { checked, isShared } = loadConfigs(file ?? fileOf(cli, flags), flags, cli.io.env);
      const { checkCertificates } = await import("../config/certificates.ts");
      // The certificates of a node are only on its own machine.
      const expiries = isShared
        ? []
        : await Promise.all(checked.map((one) => checkCertificates(one.config)));
      const nodes = checked.flatMap((one) => one.config.id ?? []);
      const warnings = [...new Set(checked.flatMap((one) => one.warnings)), ...expiries.flat()];
      for (const warning of warnings) cli.io.stderr(`warning: ${warning}\n`);
      const { mayForm, line } = describeForming(checked[0]?.config ?? {});
      const verdict = `The configuration is valid for ${nodes.join(", ") || "any instance"}.\n`;
      cli.report({ nodes, warnings, mayForm }, verdict + line);
    });
  config
    .command("schema")
    .description("print the JSON schema of the configuration file, for editors")
    .action(() => cli.io.stdout(`${JSON.stringify(fileSchema(), undefined, 2)}\n`));
}

function fileOf({ io }: Cli, flags: Flags): string | undefined {
  return flags.config ?? (io.env["QUORATE_CONFIG"] || undefined);
}

function addConfigOptions(command: Command): Command {
  for (const option of configOptions()) command.addOption(option);
  return command.addHelpText("after", variablesHelp);
}

function fileSchema(): object {
  return {
    $schema: "http://json-schema.org/draft-07/schema#",
    title: "Configuration of quorate start",
    ...schemaOf({ $schema: optional(text("url"), "location of this schema"), ...options }),
    // Flags and variables may supply them.
    required: [],
  };
}
