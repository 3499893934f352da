// quorate token create|revoke

import { writeFileSync } from "node:fs";
import {
  accessMistake,
  type AccessRules,
  createToken,
  type Role,
  roles,
} from "@quorate/server/internal";
import { Option } from "commander";
import { loadRaw } from "../config/load.ts";
import { writeOutputFile } from "../files/output-file.ts";
import { type Cli, UsageError } from "../program/cli.ts";
import { addOutputOption, requireName } from "../program/options.ts";

type Tokens = NonNullable<AccessRules["tokens"]>;
type CreateFlags = { readonly role: Role; readonly config?: string; readonly save?: string };

export function addTokenCommands(cli: Cli): void {
  const group = cli.program.command("token").description("create and revoke the tokens of clients");
  const roleOption = new Option("--role <role>", "each role includes the ones before it").choices(
    roles,
  );

  addOutputOption(group.command("create <name>"))
    .description("print a new token; the nodes need only its hash")
    .addOption(roleOption.makeOptionMandatory())
    .option("--config <file>", "add the hash to this configuration file")
    .option(
      "--save <file>",
      "write the token to a file that only you can read, instead of printing it",
    )
    .action(async (name: string, { role, config, save }: CreateFlags) => {
      requireName(name);
      const { token, hash } = createToken();
      const entry = { name, role, hash };
      if (config !== undefined) changeTokens(config, (tokens) => [...tokens, entry]);
      if (save !== undefined) await writeOutputFile(save, [`${token}\n`], 0o600);
      if (save === undefined) cli.report({ ...entry, token }, `${token}\n`);
      else cli.report(entry, "");
      if (config === undefined)
        cli.io.stderr(`Add to access.tokens of every node: ${JSON.stringify(entry)}\n`);
      else cli.io.stderr(`Added ${name} to ${config}; copy the change to every node.\n`);
    });

  group
    .command("revoke <name>")
    .description("remove the tokens with this name from a configuration file")
    .requiredOption("--config <file>", "configuration file")
    .option("--keep-latest", "keep the token with this name that was created last")
    .action(
      (
        name: string,
        { config, keepLatest }: { readonly config: string; readonly keepLatest?: true },
      ) => {
        changeTokens(config, (tokens) => {
          const revoked = tokens
            .filter((token) => token.name === name)
            .slice(0, keepLatest === true ? -1 : undefined);
          if (revoked.length > 0) return tokens.filter((token) => !revoked.includes(token));
          const hint = `Its tokens: ${tokens.map((token) => token.name).join(", ")}.`;
          throw new UsageError(`${config} has no token of ${name} to revoke`, hint);
        });
        cli.io.stderr(`Revoked in ${config}; copy the change to every node.\n`);
      },
    );
}

function changeTokens(file: string, change: (tokens: Tokens) => Tokens): void {
  const raw = loadRaw(file);
  const before: AccessRules = typeof raw["access"] === "object" ? { ...raw["access"] } : {};
  const { tokens = [] } = before;
  const isList = Array.isArray(tokens) && !tokens.includes(null);
  const access = { ...before, tokens: isList ? change(tokens) : tokens };
  const mistake = accessMistake(access);
  if (mistake !== undefined)
    throw new UsageError(
      `${file}: ${mistake.path} ${mistake.message}`,
      "The file was not changed.",
    );
  // In place, so that the file keeps its owner, permissions and mounts. Running nodes ignore an incomplete file.
  writeFileSync(file, `${JSON.stringify({ ...raw, access }, undefined, 2)}\n`, { flush: true });
}
