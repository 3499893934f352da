// The entry to the configuration. Loading has four steps:
//
// 1. flags.ts merges the file, the environment variables and the flags.
// 2. parse.ts checks each key against schema.ts, or against its row in a library.
// 3. check.ts applies the rules that involve several keys, and parses the addresses.
// 4. ../service/compose.ts lets each adapter check its section. The caller takes this step.

import { readFileSync } from "node:fs";
import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { type Adapters, defaultAdapters } from "../adapters.ts";
import { checkConfig } from "./check.ts";
import { hasRandomId } from "./combinations.ts";
import { type Environment, misspelledVariables, override } from "./flags.ts";
import { isObject, type Unchecked, valueAt, withValue } from "./json.ts";
import { configKeys } from "./keys.ts";
import { Problems, seeExample } from "./problems.ts";
import type { CheckedConfig } from "./types.ts";

/** The variables and the adapters of the program. */
type Program = { readonly env?: Environment; readonly adapters?: Adapters | undefined };

/** Reads and checks the configuration of one node. Throws the errors of `checkConfig`. */
export function loadConfig(
  file: string | undefined,
  flags: Unchecked,
  { env = process.env, adapters }: Program = {},
): CheckedConfig {
  const load = (): CheckedConfig =>
    checkMerged(override(loadRaw(file), env, flags), file, { env, adapters });
  return file === undefined ? load() : { ...load(), source: { file, load } };
}

/**
 * Reads a configuration that all nodes may share. If it has members but no id, `isShared` is true
 * and `checked` has the configuration of each member. Throws the errors of `checkConfig`.
 */
export function loadConfigs(
  file: string | undefined,
  flags: Unchecked,
  program: Required<Program>,
) {
  const merged = override(loadRaw(file), program.env, flags);
  const memberIds = isObject(merged["members"]) ? Object.keys(merged["members"]) : [];
  const isShared = merged["id"] === undefined && memberIds.length > 0;
  const ids = isShared ? memberIds : [merged["id"]];
  return { checked: ids.map((id) => checkMerged({ ...merged, id }, file, program)), isShared };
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

function checkMerged(
  merged: Unchecked,
  file: string | undefined,
  { env, adapters = defaultAdapters }: Required<Program>,
): CheckedConfig {
  const hasVariables = Object.keys(override({}, env, {})).length > 0;
  const source = `${file ?? "command line"}${hasVariables ? " and QUORATE_… variables" : ""}`;
  const checked = checkConfig(fillInId(merged, source, adapters), source, { adapters });
  return { ...checked, warnings: [...checked.warnings, ...misspelledVariables(env)] };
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
