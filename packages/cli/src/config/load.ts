// Entry point for loading a configuration, which happens in four steps:
//
// 1. flags.ts merges the config file, environment variables and flags, minus any keys that
//    leftovers.ts removes.
// 2. parse.ts validates each key against schema.ts or a library's option table.
// 3. check.ts applies the rules that span several keys, and parses the addresses.
// 4. ../service/compose.ts has each adapter validate its own section. The caller is responsible for
//    this step.

import { readFileSync } from "node:fs";
import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { checkPath, decodeFile, describePath } from "@quorate/contracts/internal";
import { type Adapters, defaultAdapters } from "../adapters.ts";
import { checkConfig } from "./check.ts";
import { hasRandomId } from "./combinations.ts";
import { checkVariableNames, type Environment, mergeSources, readSources } from "./flags.ts";
import { isObject, type Unchecked, valueAt, withValue } from "./json.ts";
import { pathKeys } from "./keys.ts";
import { withoutLeftovers } from "./leftovers.ts";
import { Problems, seeExample } from "./problems.ts";
import { findRepeatedKey } from "./repeated-keys.ts";
import type { CheckedConfig } from "./types.ts";

type Program = { readonly env: Environment; readonly adapters: Adapters };

/** The merged keys, a description of their sources for use in errors, and any warnings so far. */
type Merged = {
  readonly keys: Unchecked;
  readonly source: string;
  readonly warnings: readonly string[];
};

/** Loads and validates one node's configuration. Throws the same errors as `checkConfig`. */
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
 * Loads a configuration that may be shared by all nodes. If it lists members but doesn't set `id`,
 * `isShared` is true and `checked` has an entry for each member. Throws the same errors as
 * `checkConfig`.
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

/**
 * Reads a config file without validating its keys. Throws `QUORATE_CONFIG_INVALID` if it can't be
 * read, isn't a JSON object or repeats a key, and `QUORATE_OPTIONS_INVALID` if it isn't UTF-8.
 */
export function loadRaw(file: string | undefined): Unchecked {
  if (file === undefined) return {};
  const text = decodeFile(readBytes(file), { subject: `config file "${file}"` });
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new QuorateError<string>({
      code: "QUORATE_CONFIG_INVALID",
      message: `${file}: invalid JSON: ${describeJsonError(error)}`,
      hint: "Fix the syntax. JSON doesn't allow comments or trailing commas.",
    });
  }
  const repeated = findRepeatedKey(text);
  if (repeated !== undefined) {
    throw new QuorateError<string>({
      code: "QUORATE_CONFIG_INVALID",
      message: `${file}: the key "${repeated.name}" is repeated on line ${repeated.line}`,
      hint: "Merge the two values, or remove one of them.",
    });
  }
  if (isObject(value)) return value;
  const message = `${file}: must be a JSON object`;
  throw new QuorateError<string>({ code: "QUORATE_CONFIG_INVALID", message, hint: seeExample });
}

function merge(file: string | undefined, flags: Unchecked, { env, adapters }: Program): Merged {
  checkVariableNames(env);
  const given = readSources(loadRaw(file), env, flags);
  const { sources, warnings } = withoutLeftovers(given, adapters);
  const hasVariables = Object.keys(given.variables).length > 0;
  const keys = mergeSources(sources);
  return {
    keys,
    source: `${file ?? "command line"}${hasVariables ? " and QUORATE_… environment variables" : ""}`,
    warnings,
  };
}

function checkMerged({ keys, source, warnings }: Merged, adapters: Adapters): CheckedConfig {
  const checked = checkConfig(fillInId(keys, source, adapters), source, { adapters });
  return { ...checked, warnings: [...checked.warnings, ...warnings] };
}

/**
 * Substitutes the node ID for `{id}` in file and directory paths, so that all nodes can share one
 * config file.
 *
 * `{id}` isn't allowed with `peers`. In that mode a node reads its random ID from its data
 * directory, so the directory's path can't depend on the ID.
 */
function fillInId(unchecked: Unchecked, source: string, adapters: Adapters): Unchecked {
  const problems = new Problems(source);
  let filled = unchecked;
  for (const { path, name } of pathKeys) {
    const value = valueAt(unchecked, path);
    if (typeof value !== "string" || !value.includes("{id}")) continue;
    // Check the path first, or `${id}` would turn into a name such as `$n1`.
    problems.collect(() => checkPath(name, value));
    if (hasRandomId(unchecked, adapters)) {
      problems.add({
        path: name,
        message: "can't contain {id}, because node IDs are random when you use `peers`",
        hint:
          "Use a literal path. If several nodes share a host, give each its own path with a " +
          "flag or environment variable.",
      });
    }
    filled = withValue(filled, path, value.replaceAll("{id}", String(unchecked["id"])));
  }
  problems.throwIfAny();
  return filled;
}

function readBytes(file: string): Uint8Array {
  try {
    return readFileSync(file);
  } catch (error) {
    const code = codeOf(error);
    const reason = code === "ENOENT" ? "no such file" : `can't be read (${code})`;
    throw new QuorateError<string>({
      code: "QUORATE_CONFIG_INVALID",
      message: `${describePath(file)}: ${reason}`,
      hint: "Specify the path to the config file with `--config FILE`.",
    });
  }
}

/** Strips the file excerpt from a `JSON.parse` error message, because it may contain a secret. */
function describeJsonError(error: unknown): string {
  return messageOf(error).replace(/(?:, |^)(?:\.\.\.)?".*/s, "") || "unexpected text";
}
