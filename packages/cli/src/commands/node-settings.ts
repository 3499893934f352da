// Determines which data directory and storage adapter `restore` and `recover` should use. They're
// read from the same flags, environment variables and config file as for `start`. Apart from the
// archive's encryption key, all other config keys are ignored.

import type { Command } from "commander";
import { checkPath } from "@quorate/contracts/internal";
import type { ArchiveKeyOptions } from "quorate/internal";
import { pathExists } from "@quorate/storage-file/internal";
import { override, variablesOf } from "../config/flags.ts";
import { isObject, type Unchecked } from "../config/json.ts";
import { configKeys } from "../config/keys.ts";
import { loadRaw } from "../config/load.ts";
import type { StorageSection } from "../offline/selected-storage.ts";
import { type Cli, UsageError } from "../program/cli.ts";

export type SettingsFlags = {
  readonly config?: string;
  readonly data?: string;
  readonly storageType?: string;
  readonly id?: string;
};

type NodeSettings = {
  readonly directory: string;
  readonly section: StorageSection;
  readonly configuredKey: ArchiveKeyOptions;
};

const VARIABLES = configKeys
  .filter(({ name }) => name === "data" || name === "storage.type")
  .flatMap(variablesOf);

/**
 * Adds the `--config`, `--data` and `--storage` flags. `help` supplies the descriptions that differ
 * between commands.
 */
export function addSettingsOptions(
  command: Command,
  help: { readonly data: string; readonly storage: string },
): Command {
  return command
    .option(
      "--config <file>",
      "config file to read `data`, `storage` and the archive key from (default: QUORATE_CONFIG)",
    )
    .option("--data <directory>", `${help.data} (default: QUORATE_DATA, \`--config\`, or ./data)`)
    .option("--storage, --storage-type <type>", help.storage);
}

export function readSettings(
  cli: Cli,
  { config, data, storageType, id }: SettingsFlags,
): NodeSettings {
  const file = loadRaw(config ?? fileOfVariable(cli));
  const env = Object.fromEntries(VARIABLES.map((name) => [name, cli.io.env[name]]));
  const merged = override(file, env, { data, storageType });
  // The cast is safe because these values are validated if they're used.
  const { archiveKey, archiveKeyFile } = file as ArchiveKeyOptions;
  return {
    directory: directoryOf(merged, id),
    section: storageSectionOf(merged),
    configuredKey: { archiveKey, archiveKeyFile },
  };
}

export function storageSectionOf({ storage = {} }: Unchecked): StorageSection {
  if (isObject(storage)) {
    const { type, ...options } = storage;
    if (type === undefined || typeof type === "string") return { type, options };
  }
  const hint = 'Use the format "storage": { "type": "file" }.';
  throw new UsageError("the `storage` section of the configuration is invalid", hint);
}

/**
 * Returns the path in `QUORATE_CONFIG` if the file exists. A container image may set the variable
 * even though a container that's only started for a restore doesn't mount the file.
 */
function fileOfVariable({ io }: Cli): string | undefined {
  const file = io.env["QUORATE_CONFIG"] || undefined;
  if (file === undefined) return undefined;
  checkPath("QUORATE_CONFIG", file);
  if (pathExists(file)) return file;
  io.stderr(
    `Config file "${file}" (from QUORATE_CONFIG) doesn't exist, so its \`data\` and ` +
      "`storage` keys can't be used.\n",
  );
  return undefined;
}

/** Returns the data directory, replacing any `{id}` placeholder with the node ID. */
function directoryOf({ data = "./data" }: Unchecked, id: string | undefined): string {
  if (typeof data === "string") {
    checkPath("data", data);
    const directory = id === undefined ? data : data.replaceAll("{id}", id);
    if (directory !== ":memory:" && !directory.includes("{id}")) return directory;
  }
  const hint = "Specify the data directory with `--data`.";
  throw new UsageError(`"${String(data)}" is not a directory`, hint);
}
