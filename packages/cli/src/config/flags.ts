// Makes every key of the configuration a flag and an environment variable. Both are named after the
// key: raft.heartbeatMs is --raft-heartbeat-ms and QUORATE_RAFT_HEARTBEAT_MS.

import { InvalidArgumentError, Option } from "commander";
import { parseOption } from "quorate/internal";
import { isObject, type Unchecked, valueAt, withValue } from "./json.ts";
import { type ConfigKey, configKeys } from "./keys.ts";
import { nearest, Problems } from "./problems.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/** Parses the argument of a flag. `previous` is the value so far, if the flag is repeated. */
type Parser = (text: string, previous: unknown) => unknown;

const VARIABLE_PREFIX = "QUORATE_";

/** The parsers of the keys whose type does not determine how to write them in one word. */
const specialParsers: Readonly<Record<string, Parser>> = {
  members: parseMember,
  access: parseAccess,
};

/** The options of `start` whose keys belong to a section, by those keys. */
const namesOfStart: Readonly<Record<string, string>> = {
  "listen.peer": "listen",
  "listen.http": "admin",
  "advertise.peer": "address",
};

/** Returns the flags of a command that takes a configuration, in the order of the help text. */
export function configOptions(): readonly Option[] {
  return [
    new Option("--config <file>", "configuration file in JSON (default: QUORATE_CONFIG)"),
    ...configKeys.map(flagOf),
  ];
}

/** The keys that each source of a configuration sets. */
export type Sources = Readonly<Record<"file" | "variables" | "flags", Unchecked>>;

/** Merges the three sources of a configuration. Throws the errors of `readSources`. */
export function override(file: Unchecked, env: Environment, flags: Unchecked): Unchecked {
  return mergeSources(readSources(file, env, flags));
}

/** Throws `QUORATE_CONFIG_INVALID` if a variable cannot be parsed, unless a flag overrides it. */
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

/** Key by key, a flag overrides a variable, and a variable overrides the file. */
export function mergeSources({ file, variables, flags }: Sources): Unchecked {
  return withKeys(file, ({ path }) => {
    const ofFlag = valueAt(flags, path);
    return ofFlag === undefined ? valueAt(variables, path) : ofFlag;
  });
}

/** Returns a copy of `base` with each key for which `valueOf` has a value. */
function withKeys(base: Unchecked, valueOf: (key: ConfigKey) => unknown): Unchecked {
  let result = base;
  for (const key of configKeys) {
    const value = valueOf(key);
    if (value !== undefined) result = withValue(result, key.path, value);
  }
  return result;
}

/** Moves a key such as `"admin": 8101` into its section. A duplicate stays, and is rejected. */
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
 * Returns a warning for each variable that resembles the variable of a key. Other unknown variables
 * cause no warning, because they may belong to another command or to Kubernetes.
 */
export function misspelledVariables(env: Environment): readonly string[] {
  const flagNames = configKeys.flatMap(flagNamesOf);
  return Object.keys(env).flatMap((variable) => {
    // Other commands read QUORATE_CERT_FILE, which resembles QUORATE_SECRET_FILE.
    if (!variable.startsWith(VARIABLE_PREFIX) || variable === variableOf("cert-file")) return [];
    const meant = nearest(variable.slice(VARIABLE_PREFIX.length).replaceAll("_", "-"), flagNames);
    if (meant === undefined || variableOf(meant) === variable) return [];
    return [`the variable ${variable} is ignored; did you mean ${variableOf(meant)}?`];
  });
}

/** Returns the flag of a key, with its help text and its parser. */
export function flagOf(key: ConfigKey): Option {
  const { description = "", argument = key.schema.enum?.map(String).join("|") } = key.schema;
  const names = `--${flagNamesOf(key).join(", --")}`;
  if (argument === undefined && key.schema.type === "boolean") {
    return new Option(names, description);
  }
  // Commander does not get the default: it would override the file and the variable.
  const shownDefault = JSON.stringify(key.schema.default ?? "").replaceAll(/["[\]]/g, "");
  const help = shownDefault === "" ? description : `${description} (default: ${shownDefault})`;
  return new Option(`${names} <${argument ?? "value"}>`, help).argParser(parserOf(key));
}

/** Returns the names of the variables of a key. */
export function variablesOf(key: ConfigKey): readonly string[] {
  return flagNamesOf(key).map(variableOf);
}

/** Returns the names without dashes in front. `storage` is short for `storage-type`. */
function flagNamesOf({ path }: ConfigKey): readonly string[] {
  const name = path.join("-").replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  const nameOfStart = namesOfStart[path.join(".")];
  if (nameOfStart !== undefined) return [nameOfStart, name];
  return path.at(-1) === "type" ? [name.replace(/-type$/, ""), name] : [name];
}

function variableOf(flagName: string): string {
  return VARIABLE_PREFIX + flagName.toUpperCase().replaceAll("-", "_");
}

/** An empty variable counts as absent, because templates produce empty variables. */
function readVariable(key: ConfigKey, env: Environment, problems: Problems): unknown {
  const variable = variablesOf(key).findLast((name) => (env[name] ?? "") !== "");
  if (variable === undefined) return undefined;
  try {
    return parseVariable(key, env[variable] ?? "");
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    // The message omits the value, which may contain a password.
    problems.add({ path: variable, message: "is invalid", hint: error.message });
    return undefined;
  }
}

/**
 * A variable takes the argument of its flag, or JSON for an array or an object. The arguments of a
 * repeated flag are separated by white space.
 */
function parseVariable(key: ConfigKey, text: string): unknown {
  const value = parseOption({ ...key.schema }, text);
  const parse = specialParsers[key.name];
  if (parse === undefined || typeof value !== "string") return value;
  const words = text.trim().split(/\s+/);
  return words.reduce<unknown>((previous, word) => parse(word, previous), undefined);
}

function parserOf({ name, schema }: ConfigKey): Parser {
  return specialParsers[name] ?? ((text) => parseOption({ ...schema }, text));
}

/** Adds one member to the members that earlier flags have given. */
function parseMember(text: string, previous: unknown): Unchecked {
  const match = /^([^=,]+)=([^=,]+),([^=,]+)(?:,([^=,]+))?$/.exec(text);
  if (match === null) {
    throw new InvalidArgumentError(
      "Write it as ID=PEER,HTTP or ID=PEER,HTTP,CLIENT: n1=127.0.0.1:7101,127.0.0.1:8101.",
    );
  }
  const [, id = "", peer, http, client] = match;
  const earlierMembers = isObject(previous) ? previous : {};
  return { ...earlierMembers, [id]: { peer, http, client } };
}

function parseAccess(text: string): "open" {
  if (text === "open") return text;
  throw new InvalidArgumentError(
    "It must be open. List tokens in the file, or as JSON in QUORATE_ACCESS.",
  );
}
