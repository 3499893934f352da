// Exposes every config key as a flag and an environment variable, both named after the key. For
// example, raft.heartbeatMs becomes --raft-heartbeat-ms and QUORATE_RAFT_HEARTBEAT_MS.

import { InvalidArgumentError, Option } from "commander";
import { checkPath, rejectUnusedVariables } from "@quorate/contracts/internal";
import { parseOption } from "quorate/internal";
import { isObject, type Unchecked, valueAt, withValue } from "./json.ts";
import { type ConfigKey, configKeys, pathKeys } from "./keys.ts";
import { Problems } from "./problems.ts";
import { findRepeatedKey } from "./repeated-keys.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Parses a flag's argument. If the flag is repeated, `previous` holds the value accumulated so far.
 */
type Parser = (text: string, previous: unknown) => unknown;

const VARIABLE_PREFIX = "QUORATE_";

/** Parsers for keys whose command-line syntax can't be derived from their type. */
const specialParsers: Readonly<Record<string, Parser>> = {
  members: parseMember,
  access: parseAccess,
};

/**
 * The settings for which an empty environment variable is an error, instead of being ignored as
 * usual. If we ignored an archive key that was accidentally left empty, a value of `none` in the
 * config file could take effect and turn encryption off.
 */
const KEYS_THAT_KEEP_EMPTY = ["archiveKey", "archiveKeyFile"];

/** Maps nested config keys to the top-level names that `start` uses for the same options. */
const namesOfStart: Readonly<Record<string, string>> = {
  "listen.peer": "listen",
  "listen.http": "admin",
  "advertise.peer": "address",
};

/**
 * Returns the flags for commands that take a configuration, in the order they appear in the help.
 */
export function configOptions(): readonly Option[] {
  return [
    new Option("--config <file>", "JSON config file (default: QUORATE_CONFIG)"),
    ...configKeys.map(flagOf),
  ];
}

/** The config keys set by each source. */
export type Sources = Readonly<Record<"file" | "variables" | "flags", Unchecked>>;

/**
 * Merges the config file, environment variables and flags. Throws the same errors as `readSources`.
 */
export function override(file: Unchecked, env: Environment, flags: Unchecked): Unchecked {
  return mergeSources(readSources(file, env, flags));
}

/**
 * Reads the keys from each source. Throws `QUORATE_CONFIG_INVALID` if an environment variable can't
 * be parsed, unless a flag overrides it.
 */
export function readSources(file: Unchecked, env: Environment, flags: Unchecked): Sources {
  const problems = new Problems("environment");
  const ofOverridden = new Problems("environment");
  const flagFor = (key: ConfigKey): unknown => flags[flagOf(key).attributeName()];
  const variables = withKeys({}, (key) =>
    readVariable(key, env, flagFor(key) === undefined ? problems : ofOverridden),
  );
  problems.throwIfAny();
  return { file: withSections(file), variables, flags: withKeys({}, flagFor) };
}

/**
 * Merges the sources key by key. Flags override environment variables, which override the config
 * file.
 */
export function mergeSources({ file, variables, flags }: Sources): Unchecked {
  return withKeys(file, ({ path }) => {
    const ofFlag = valueAt(flags, path);
    return ofFlag === undefined ? valueAt(variables, path) : ofFlag;
  });
}

/** Returns a copy of `base`, overriding every key for which `valueOf` returns a value. */
function withKeys(base: Unchecked, valueOf: (key: ConfigKey) => unknown): Unchecked {
  let result = base;
  for (const key of configKeys) {
    const value = valueOf(key);
    if (value !== undefined) result = withValue(result, key.path, value);
  }
  return result;
}

/**
 * Moves top-level aliases such as `"admin": 8101` into their sections. If the nested key is also
 * set, the alias is left in place so that validation rejects it.
 */
function withSections(file: Unchecked): Unchecked {
  let moved = file;
  for (const [key, nameOfStart] of Object.entries(namesOfStart)) {
    const path = key.split(".");
    const { [nameOfStart]: value, ...others } = moved;
    if (typeof value !== "string" && typeof value !== "number") continue;
    if (valueAt(others, path) === undefined) moved = withValue(others, path, String(value));
  }
  return moved;
}

/**
 * Throws `QUORATE_OPTIONS_INVALID` if a `QUORATE_*` variable is neither a config key's nor one of
 * the `others`.
 */
export function checkVariableNames(env: Environment, others: readonly string[] = []): void {
  rejectUnusedVariables(env, {
    used: [variableOf("config"), ...configKeys.flatMap(variablesOf), ...others],
    alternative: "Run the command with `--help` to see its settings.",
  });
}

/** Builds the flag for a config key, including its help text and parser. */
export function flagOf(key: ConfigKey): Option {
  const { description = "", argument = key.schema.enum?.map(String).join("|") } = key.schema;
  const names = `--${flagNamesOf(key).join(", --")}`;
  if (argument === undefined && key.schema.type === "boolean") {
    return new Option(names, description);
  }
  // Only show the default in the help text. If Commander applied it, it would override the config
  // file and environment variable.
  const shownDefault = JSON.stringify(key.schema.default ?? "").replaceAll(/["[\]]/g, "");
  const help = shownDefault === "" ? description : `${description} (default: ${shownDefault})`;
  return new Option(`${names} <${argument ?? "value"}>`, help).argParser(parserOf(key));
}

/** Returns the names of the environment variables that set a config key. */
export function variablesOf(key: ConfigKey): readonly string[] {
  return flagNamesOf(key).map(variableOf);
}

/**
 * Returns a key's flag names without the leading dashes, including aliases such as `storage` for
 * `storage-type`.
 */
function flagNamesOf({ path }: ConfigKey): readonly string[] {
  const name = path.join("-").replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  const nameOfStart = namesOfStart[path.join(".")];
  if (nameOfStart !== undefined) return [nameOfStart, name];
  return path.at(-1) === "type" ? [name.replace(/-type$/, ""), name] : [name];
}

function variableOf(flagName: string): string {
  return VARIABLE_PREFIX + flagName.toUpperCase().replaceAll("-", "_");
}

/**
 * Reads a key from the environment. Empty variables are usually treated as unset, because templates
 * often produce them.
 */
function readVariable(key: ConfigKey, env: Environment, problems: Problems): unknown {
  const keepsEmpty = KEYS_THAT_KEEP_EMPTY.includes(key.name);
  const isSet = (name: string) => env[name] !== undefined && (env[name] !== "" || keepsEmpty);
  const variable = variablesOf(key).findLast(isSet);
  if (variable === undefined) return undefined;
  if (pathKeys.includes(key)) problems.collect(() => checkPath(variable, env[variable] ?? ""));
  try {
    return parseVariable(key, env[variable] ?? "");
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    // Leave the value out of the message, since it may contain a password.
    problems.add({ path: variable, message: "invalid value", hint: error.message });
    return undefined;
  }
}

/**
 * Parses an environment variable. It uses the same syntax as the matching flag, or JSON for arrays
 * and objects. Where the flag would be repeated, the values are separated by whitespace.
 */
function parseVariable(key: ConfigKey, text: string): unknown {
  const value = parseValue(key, text);
  const parse = specialParsers[key.name];
  if (parse === undefined || typeof value !== "string") return value;
  const words = text.trim().split(/\s+/);
  return words.reduce<unknown>((previous, word) => parse(word, previous), undefined);
}

function parserOf(key: ConfigKey): Parser {
  return specialParsers[key.name] ?? ((text) => parseValue(key, text));
}

function parseValue({ schema }: ConfigKey, text: string): unknown {
  const value = parseOption({ ...schema }, text);
  const repeated = isObject(value) ? findRepeatedKey(text) : undefined;
  if (repeated === undefined) return value;
  throw new InvalidArgumentError(`The key "${repeated.name}" is repeated. Set it only once.`);
}

/** Parses one member and adds it to those from earlier uses of the flag. */
function parseMember(text: string, previous: unknown): Unchecked {
  const match = /^([^=,]+)=([^=,]+),([^=,]+)(?:,([^=,]+))?$/.exec(text);
  if (match === null) {
    throw new InvalidArgumentError(
      "Use the format ID=PEER,HTTP or ID=PEER,HTTP,CLIENT, for example " +
        "n1=127.0.0.1:7101,127.0.0.1:8101.",
    );
  }
  const [, id = "", peer, http, client] = match;
  const earlierMembers = isObject(previous) ? previous : {};
  if (Object.hasOwn(earlierMembers, id)) {
    throw new InvalidArgumentError(`Member "${id}" is repeated. Give each member its own ID.`);
  }
  return { ...earlierMembers, [id]: { peer, http, client } };
}

function parseAccess(text: string): "open" {
  if (text === "open") return text;
  throw new InvalidArgumentError(
    'The only allowed value is "open". List tokens in the config file, or as JSON in ' +
      "QUORATE_ACCESS.",
  );
}
