// The data directory and the storage that `restore` and `recover` work on. They come from the same
// flags, variables and file as for `start`. The other keys of the file are not read.

import { existsSync } from "node:fs";
import type { Command } from "commander";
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

const VARIABLES = configKeys
  .filter(({ name }) => name === "data" || name === "storage.type")
  .flatMap(variablesOf);

/** Adds the flags. `help` has the descriptions that differ between the commands. */
export function addSettingsOptions(
  command: Command,
  help: { readonly data: string; readonly storage: string },
): Command {
  return command
    .option("--config <file>", "file with the keys data and storage (default: QUORATE_CONFIG)")
    .option("--data <directory>", `${help.data} (default: QUORATE_DATA, --config, or ./data)`)
    .option("--storage, --storage-type <type>", help.storage);
}

export function readSettings(
  cli: Cli,
  { config, data, storageType, id }: SettingsFlags,
): { readonly directory: string; readonly section: StorageSection } {
  const file = loadRaw(config ?? fileOfVariable(cli));
  const env = Object.fromEntries(VARIABLES.map((name) => [name, cli.io.env[name]]));
  const merged = override(file, env, { data, storageType });
  return { directory: directoryOf(merged, id), section: storageSectionOf(merged) };
}

export function storageSectionOf({ storage = {} }: Unchecked): StorageSection {
  if (isObject(storage)) {
    const { type, ...options } = storage;
    if (type === undefined || typeof type === "string") return { type, options };
  }
  const hint = 'Write it as "storage": { "type": "file" }.';
  throw new UsageError("the section storage of the configuration is invalid", hint);
}

/** An image sets the variable, but a container for a restore need not mount the file. */
function fileOfVariable({ io }: Cli): string | undefined {
  const file = io.env["QUORATE_CONFIG"] || undefined;
  if (file === undefined || existsSync(file)) return file;
  io.stderr(
    `${file} of QUORATE_CONFIG does not exist, so its keys data and storage are unknown.\n`,
  );
  return undefined;
}

/** The directory of a service may contain `{id}`. */
function directoryOf({ data = "./data" }: Unchecked, id: string | undefined): string {
  if (typeof data === "string") {
    const directory = id === undefined ? data : data.replaceAll("{id}", id);
    if (directory !== ":memory:" && !directory.includes("{id}")) return directory;
  }
  const hint = "Name the data directory with --data.";
  throw new UsageError(`${String(data)} is not a directory`, hint);
}
