// Implements `start` and `config check`, the two commands that take a node's configuration.

import type { Command } from "commander";
import { checkPath } from "@quorate/contracts/internal";
import type { Adapters } from "../adapters.ts";
import { configOptions } from "../config/flags.ts";
import { describeBootstrap } from "../config/bootstrap.ts";
import type { Unchecked } from "../config/json.ts";
import { loadConfigs } from "../config/load.ts";
import { type Cli, UsageError } from "../program/cli.ts";
import { addOutputOption } from "../program/options.ts";
import { checkAdapters } from "../service/compose.ts";

type Flags = Unchecked & { readonly config?: string };

const variablesHelp = `
Every config key can also be set with an environment variable. For example, the variable for
\`--raft-heartbeat-ms\` is QUORATE_RAFT_HEARTBEAT_MS. Flags override environment variables, which
override the config file. In paths, {id} is replaced with the node ID.`;

export function addStartCommand(cli: Cli, adapters: Adapters): void {
  addConfigOptions(cli.program.command("start"), adapters)
    .description("start a cluster node")
    .action(async (flags: Flags) => {
      cli.exitCode = await cli.io.startNode(fileOf(cli, flags), flags);
    });
}

export function addConfigCommands(cli: Cli, adapters: Adapters): void {
  const config = cli.program.command("config").description("validate a configuration");
  addConfigOptions(addOutputOption(config.command("check [file]")), adapters)
    .description(
      "validate a node's configuration and certificates; without an ID, validate the " +
        "configuration for every member",
    )
    .action((file: string | undefined, flags: Flags) => {
      if (file !== undefined && flags.config !== undefined) {
        throw new UsageError("can't check two config files at once", "Remove `--config`.");
      }
      const program = { env: cli.io.env, adapters };
      return check(cli, loadConfigs(file ?? fileOf(cli, flags), flags, program));
    });
}

async function check(
  cli: Cli,
  { checked, isShared }: ReturnType<typeof loadConfigs>,
): Promise<void> {
  const configs = checked.map(({ config }) => config);
  const results = await Promise.all(checked.map(checkAdapters));
  const warnings = [...new Set(results.flatMap((each) => each.warnings))];
  // Skip the certificates when checking a shared config file, because each node's certificates live
  // on its own host.
  if (!isShared) {
    const { checkCertificates } = await import("../config/certificates.ts");
    for (const config of configs) {
      warnings.push(...(await checkCertificates(config)));
    }
  }
  for (const warning of warnings) {
    cli.tell(`warning: ${warning}`);
  }
  const nodes = configs.flatMap(({ id }) => id ?? []);
  const isRemote = results.some((each) => each.isRemote);
  const { mayBootstrap, line } = describeBootstrap(configs[0] ?? {}, { isRemote });
  const verdict = `The configuration is valid for ${nodes.join(", ") || "any node"}.\n`;
  cli.report({ nodes, warnings, mayBootstrap }, verdict + line);
}

function fileOf({ io }: Cli, flags: Flags): string | undefined {
  if (flags.config !== undefined) return flags.config;
  const file = io.env["QUORATE_CONFIG"] || undefined;
  if (file !== undefined) checkPath("QUORATE_CONFIG", file);
  return file;
}

function addConfigOptions(command: Command, adapters: Adapters): Command {
  const rowsByFlag: Readonly<Record<string, object>> = {
    "storage-type": adapters.storages,
    "transport-type": adapters.transports,
    "codec-type": adapters.codecs,
    "new-transport-type": adapters.transports,
    "new-codec-type": adapters.codecs,
  };
  for (const option of configOptions()) {
    const rows = rowsByFlag[option.name()];
    // These choices are only used for help and shell completion. Unknown types are rejected later,
    // when the configuration is validated.
    if (rows !== undefined) option.argChoices = Object.keys(rows);
    command.addOption(option);
  }
  return command.addHelpText("after", variablesHelp);
}
