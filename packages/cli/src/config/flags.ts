// Every option as a flag and as an environment variable. Their names are the path of its key: raft.heartbeatMs is --raft-heartbeat-ms
// and QUORATE_RAFT_HEARTBEAT_MS. Key by key, flags override variables, and variables override the file.

import { Option as Flag, InvalidArgumentError } from "commander";
import { boolean, isObject, type Option } from "./option.ts";
import { nearest, Problems } from "./problems.ts";
import { listOptions, type ListedOption, valueAt } from "./read.ts";

/** A configuration as it was written: its types are not checked yet. */
export type Unchecked = { [key: string]: unknown };
export type Environment = Readonly<Record<string, string | undefined>>;

/** Returns the flags, in the order of the help text. */
export function configOptions(): readonly Flag[] {
  return [
    new Flag("--config <file>", "configuration file in JSON (default: QUORATE_CONFIG)"),
    ...listOptions().map(flagOf),
    new Flag(
      "--rebuild",
      "if this node's files are damaged, set them aside and copy all data from the other nodes",
    ),
  ];
}

/** Returns `file` with the values of variables and of flags, as commander collects them. Throws `QUORATE_CONFIG_INVALID`. */
export function override(file: Unchecked, env: Environment, flags: Unchecked): Unchecked {
  const problems = new Problems();
  let merged = file;
  for (const listed of listOptions()) {
    const value = flags[flagOf(listed).attributeName()] ?? readVariable(listed, env, problems);
    if (value === undefined) continue;
    // The keys of the file's transport do not apply to another one. The type is listed before the other keys.
    const isOtherTransport =
      listed.path.join(".") === "transport.type" && value !== (valueAt(file, listed.path) ?? value);
    merged = withValue(
      isOtherTransport ? { ...merged, transport: {} } : merged,
      listed.path,
      value,
    );
  }
  problems.throwIfAny("environment");
  return flags["rebuild"] === true
    ? withValue(merged, ["storage", "onCorruption"], "rebuild")
    : merged;
}

/**
 * Replaces `{id}` in the names of files and directories, so that all nodes can share one
 * configuration. Throws `QUORATE_CONFIG_INVALID` with `peers`, whose ids are stored in those files.
 */
export function fillInId(config: Unchecked, source: string): Unchecked {
  const problems = new Problems();
  let filled = config;
  for (const { path, option } of listOptions()) {
    const name = valueAt(config, path);
    const isPath = option.argument === "file" || option.argument === "directory";
    if (!isPath || typeof name !== "string" || !name.includes("{id}")) continue;
    if (config["peers"] !== undefined) {
      const hint =
        "Write the path itself. Instances on one machine need a flag or a variable each.";
      problems.add(path.join("."), "contains {id}, but with peers the id is random", hint);
    }
    filled = withValue(filled, path, name.replaceAll("{id}", String(config["id"])));
  }
  problems.throwIfAny(source);
  return filled;
}

/** Warns of variables that resemble an option. Other unknown ones may belong to another command, or to Kubernetes. */
export function misspelledVariables(env: Environment): readonly string[] {
  const known = listOptions().flatMap(({ path }) => namesOf(path));
  return Object.keys(env).flatMap((variable) => {
    // The variable for --cert-file of the other commands resembles that for --secret-file.
    if (!variable.startsWith("QUORATE_") || variable === variableOf("cert-file")) return [];
    const meant = nearest(variable.slice("QUORATE_".length).replaceAll("_", "-"), known);
    if (meant === undefined || variableOf(meant) === variable) return [];
    return [`the variable ${variable} is ignored; did you mean ${variableOf(meant)}?`];
  });
}

/** `storage` is short for `storage-type`. */
function namesOf(path: readonly string[]): readonly string[] {
  const name = path.join("-").replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  return path.at(-1) === "type" ? [name.replace(/-type$/, ""), name] : [name];
}

function variableOf(name: string): string {
  return `QUORATE_${name.toUpperCase().replaceAll("-", "_")}`;
}

function flagOf({ path, option }: ListedOption): Flag {
  const names = `--${namesOf(path).join(", --")}`;
  const { argument, help, parse } = option;
  if (argument === undefined) return new Flag(names, help);
  const value = JSON.stringify(option.default ?? "").replaceAll(/["[\]]/g, "");
  const flag = new Flag(
    `${names} <${argument}>`,
    value === "" ? help : `${help} (default: ${value})`,
  );
  return parse === undefined ? flag : flag.argParser(parse);
}

/** An empty variable counts as absent: templates produce them. */
function readVariable(
  { path, option }: ListedOption,
  env: Environment,
  problems: Problems,
): unknown {
  const variables = namesOf(path).map(variableOf);
  const variable = variables.findLast((name) => (env[name] ?? "") !== "");
  if (variable === undefined) return undefined;
  try {
    return parseVariable(option, env[variable] ?? "");
  } catch (error) {
    // The value is not repeated: it may contain a password.
    problems.add(
      variable,
      "is invalid",
      error instanceof InvalidArgumentError ? error.message : "Correct its JSON.",
    );
    return undefined;
  }
}

/** Accepts the argument of the flag. Arrays and objects may also be JSON; the arguments of a repeated flag are separated by blanks. */
function parseVariable({ argument, parse, schema }: Option, text: string): unknown {
  if (argument === undefined) return boolean.parse?.(text, undefined);
  if (schema["type"] !== "string" && /^\s*[[{]/.test(text)) return JSON.parse(text);
  if (parse === undefined) return text;
  const parts = schema["type"] === "object" ? text.trim().split(/\s+/) : [text];
  return parts.reduce<unknown>((previous, part) => parse(part, previous), undefined);
}

function withValue(
  parent: unknown,
  [key = "", ...rest]: readonly string[],
  value: unknown,
): Unchecked {
  const object = isObject(parent) ? parent : {};
  return { ...object, [key]: rest.length === 0 ? value : withValue(object[key], rest, value) };
}
