// Loads a configuration from a file, environment variables and flags, and checks it.

import { readFileSync } from "node:fs";
import { codeOf, QuorateError } from "@quorate/contracts";
import { jsonErrorPosition } from "@quorate/server/internal";
import { checkConfig } from "./check.ts";
import {
  type Environment,
  fillInId,
  misspelledVariables,
  override,
  type Unchecked,
} from "./flags.ts";
import { isObject } from "./option.ts";
import { seeExample } from "./problems.ts";
import type { CheckedConfig } from "./types.ts";

/** Reads and checks the configuration of one node. Throws `QUORATE_CONFIG_INVALID` and the other codes of `checkConfig`. */
export function loadConfig(
  file: string | undefined,
  flags: Unchecked,
  env: Environment = process.env,
): CheckedConfig {
  const load = (): CheckedConfig => check(override(loadRaw(file), env, flags), file, env);
  return { ...load(), ...(file !== undefined && { source: { file, load } }) };
}

/** Like `loadConfig`. If no id is set, the configuration is shared, and is checked for each member. */
export function loadConfigs(file: string | undefined, flags: Unchecked, env: Environment) {
  const raw = override(loadRaw(file), env, flags);
  const ids =
    raw["id"] === undefined && isObject(raw["members"]) ? Object.keys(raw["members"]) : [];
  const isShared = ids.length > 0;
  return {
    checked: (isShared ? ids : [raw["id"]]).map((id) => check({ ...raw, id }, file, env)),
    isShared,
  };
}

function check(
  { $schema: _forEditors, ...raw }: Unchecked,
  file: string | undefined,
  env: Environment,
): CheckedConfig {
  const hasVariables = Object.keys(override({}, env, {})).length > 0;
  const source = `${file ?? "command line"}${hasVariables ? " and QUORATE_… variables" : ""}`;
  const checked = checkConfig(fillInId(raw, source), source);
  return { ...checked, warnings: [...checked.warnings, ...misspelledVariables(env)] };
}

/** Reads a file without checking more than that it is a JSON object. Throws `QUORATE_CONFIG_INVALID`. */
export function loadRaw(file: string | undefined): Unchecked {
  if (file === undefined) return {};
  const text = readText(file);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    const hint = "Correct the file; JSON has no comments and no trailing commas.";
    throw invalid(`${file}: ${describeJsonError(text)}`, hint);
  }
  if (isObject(value)) return value;
  throw invalid(`${file}: must be a JSON object`, seeExample);
}

function readText(file: string): string {
  try {
    return readFileSync(file, "utf8").replace(/^\uFEFF/, "");
  } catch (cause) {
    const code = codeOf(cause);
    const reason =
      code === "ENOENT" ? "there is no such file" : `cannot be read (${code ?? String(cause)})`;
    throw invalid(
      `${file}: ${reason}`,
      "Set the path of the configuration file with --config FILE.",
      cause,
    );
  }
}

function describeJsonError(text: string): string {
  const position = jsonErrorPosition(text);
  const before = text.slice(0, position).split("\n");
  const line = before.length;
  const column = (before.at(-1)?.length ?? 0) + 1;
  const found =
    position < text.length ? `unexpected ${JSON.stringify(text[position])}` : "unexpected end";
  return `not JSON: ${found} at line ${line} column ${column}`;
}

function invalid(message: string, hint: string, cause?: unknown): QuorateError {
  return new QuorateError({ code: "QUORATE_CONFIG_INVALID", message, hint, cause });
}
