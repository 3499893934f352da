// The entry to the configuration. Loading has four steps:
//
// 1. flags.ts merges the file, the environment variables and the flags, except for the keys that
//    leftovers.ts removes.
// 2. parse.ts checks each key against schema.ts, or against its row in a library.
// 3. check.ts applies the rules that involve several keys, and parses the addresses.
// 4. ../service/compose.ts lets each adapter check its section. The caller takes this step.

import { readFileSync } from "node:fs";
import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { type Adapters, defaultAdapters } from "../adapters.ts";
import { checkConfig } from "./check.ts";
import { hasRandomId } from "./combinations.ts";
import { type Environment, mergeSources, misspelledVariables, readSources } from "./flags.ts";
import { isObject, type Unchecked, valueAt, withValue } from "./json.ts";
import { configKeys } from "./keys.ts";
import { withoutLeftovers } from "./leftovers.ts";
import { Problems, seeExample } from "./problems.ts";
import type { CheckedConfig } from "./types.ts";

/** The variables and the adapters of the program. */
type Program = { readonly env: Environment; readonly adapters: Adapters };

/** The keys of all sources, the name of those sources for errors, and the warnings so far. */
type Merged = {
  readonly keys: Unchecked;
  readonly source: string;
  readonly warnings: readonly string[];
};

/** Reads and checks the configuration of one node. Throws the errors of `checkConfig`. */
export function loadConfig(
  file: string | undefined,
  flags: Unchecked,
  {
    env = process.env,
    adapters = defaultAdapters,
  }: { env?: Environment; adapters?: Adapters | undefined } = {},
): CheckedConfig {
  const load = (): CheckedConfig => {
    const merged = merge(file, flags, { env, adapters });
    return checkMerged(merged, adapters);
  };
  return file === undefined ? load() : { ...load(), source: { file, load } };
}

/**
 * Reads a configuration that all nodes may share. If it has members but no id, `isShared` is true
 * and `checked` has the configuration of each member. Throws the errors of `checkConfig`.
 */
export function loadConfigs(file: string | undefined, flags: Unchecked, program: Program) {
  const merged = merge(file, flags, program);
  const { keys } = merged;
  const memberIds = isObject(keys["members"]) ? Object.keys(keys["members"]) : [];
  const isShared = keys["id"] === undefined && memberIds.length > 0;
  const ids = isShared ? memberIds : [keys["id"]];
  const checked = ids.map((id) =>
    checkMerged({ ...merged, keys: { ...keys, id } }, program.adapters),
  );
  return { checked, isShared };
}

/** Reads a file and checks only that it is a JSON object. Throws `QUORATE_CONFIG_INVALID`. */
export function loadRaw(file: string | undefined): Unchecked {
  if (file === undefined) return {};
  const text = readText(file);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new QuorateError<string>({
      code: "QUORATE_CONFIG_INVALID",
      message: `${file}: not JSON: ${describeJsonError(error)}`,
      hint: "Correct the file; JSON has no comments and no trailing commas.",
    });
  }
  if (isObject(value)) return value;
  const message = `${file}: must be a JSON object`;
  throw new QuorateError<string>({ code: "QUORATE_CONFIG_INVALID", message, hint: seeExample });
}

function merge(file: string | undefined, flags: Unchecked, { env, adapters }: Program): Merged {
  const given = readSources(loadRaw(file), env, flags);
  const { sources, warnings } = withoutLeftovers(given, adapters);
  const hasVariables = Object.keys(given.variables).length > 0;
  return {
    keys: mergeSources(sources),
    source: `${file ?? "command line"}${hasVariables ? " and QUORATE_… variables" : ""}`,
    warnings: [...warnings, ...misspelledVariables(env)],
  };
}

function checkMerged({ keys, source, warnings }: Merged, adapters: Adapters): CheckedConfig {
  const checked = checkConfig(fillInId(keys, source, adapters), source, { adapters });
  return { ...checked, warnings: [...checked.warnings, ...warnings] };
}

/**
 * Replaces `{id}` in the paths of files and directories, so that all nodes can share one file.
 *
 * With `peers`, `{id}` is an error: a node reads its random id from its data directory, so the path
 * of that directory cannot depend on the id.
 */
function fillInId(unchecked: Unchecked, source: string, adapters: Adapters): Unchecked {
  const problems = new Problems(source);
  let filled = unchecked;
  for (const { path, name, schema } of configKeys) {
    const value = valueAt(unchecked, path);
    const isPath = schema.argument === "file" || schema.argument === "directory";
    if (!isPath || typeof value !== "string" || !value.includes("{id}")) continue;
    if (hasRandomId(unchecked, adapters)) {
      problems.add({
        path: name,
        message: "contains {id}, but with peers the id is random",
        hint: "Write the path itself. Nodes on one machine need a flag or a variable each.",
      });
    }
    filled = withValue(filled, path, value.replaceAll("{id}", String(unchecked["id"])));
  }
  problems.throwIfAny();
  return filled;
}

/** Reads a file without its byte order mark, which `JSON.parse` would reject. */
function readText(file: string): string {
  try {
    return readFileSync(file, "utf8").replace(/^\uFEFF/, "");
  } catch (cause) {
    const code = codeOf(cause) ?? String(cause);
    const reason = code === "ENOENT" ? "there is no such file" : `cannot be read (${code})`;
    throw new QuorateError<string>({
      code: "QUORATE_CONFIG_INVALID",
      message: `${file}: ${reason}`,
      hint: "Set the path of the configuration file with --config FILE.",
      cause,
    });
  }
}

/** Omits the part of the file that `JSON.parse` quotes, because it may contain a secret. */
function describeJsonError(error: unknown): string {
  return messageOf(error).replace(/, (\.\.\.)?".*/s, "");
}
