// The variables `QUORATE_*` are the defaults of some options, as `PG*` are for `pg`. The row of an
// option names its variable.

import { isQuorateError } from "@quorate/contracts";
import { copyError, type OptionRow } from "@quorate/contracts/internal";
import { IN_MEMORY } from "./adapters.ts";
import { type OwnOptions, parseAddress, startOptions } from "./options.ts";

type Environment = Readonly<Record<string, string | undefined>>;
type Defaults = Readonly<Record<string, unknown>>;

/**
 * Calls `run` with the options and their defaults from the environment. If `run` rejects the value
 * of a variable, the error names that variable.
 */
export async function withEnvironment<Options extends OwnOptions, Result>(
  options: Options,
  environment: Environment,
  run: (options: Options) => Promise<Result>,
): Promise<Result> {
  if (options.data === IN_MEMORY) return run(options);
  const defaults = defaultsFor(options, environment);
  try {
    return await run({ ...options, ...defaults });
  } catch (error) {
    throw withVariable(error, defaults);
  }
}

/**
 * Converts the text of a variable or a flag to the type in a JSON Schema. Text that cannot be
 * converted is returned unchanged, so that the option's check reports it as it would in code.
 */
export function parseOption(json: OptionRow["json"], text: string): unknown {
  switch (json?.type) {
    case "string":
      return text;
    case "boolean":
      return text === "true" || text === "false" ? text === "true" : text;
    case "integer":
    case "number":
      return parseNumber(text);
    case "array": {
      // Tuples hold numbers, and other arrays hold strings.
      const items = text.split(",");
      return parseJson(text) ?? (Array.isArray(json["items"]) ? items.map(parseNumber) : items);
    }
    default:
      return (json && parseJson(text)) ?? text;
  }
}

/** True if the deploy provides a secret, even if an option has overridden it. */
export function hasSecretVariable(): boolean {
  return Boolean(process.env["QUORATE_SECRET"]);
}

/** An option wins over its own variable, and over a variable that would contradict it. */
function defaultsFor(options: OwnOptions, environment: Environment): Defaults {
  const given: Defaults = options;
  const isSet = (name: string) => given[name] !== undefined && given[name] !== false;
  const defaults: Record<string, unknown> = {};
  for (const [name, { variable, json }] of Object.entries(startOptions)) {
    if (variable === undefined || variable.unless?.some(isSet) === true) continue;
    const text = environment[variable.name];
    if (text === undefined || (text === "" && variable.rejectsEmpty !== true)) continue;
    if (given[name] === undefined) {
      defaults[name] = parseOption(json, text);
    } else if (name === "admin" && lacksPort(options.admin)) {
      // A program may set the tokens of `admin`, and leave its address to the deploy.
      const address = parseAddress(text);
      const host = options.admin.host ?? address?.host;
      defaults[name] = address === undefined ? text : { ...options.admin, ...address, host };
    }
  }
  if (defaults["data"] !== IN_MEMORY) return defaults;
  // The check must still see `peers`, or each node of a deploy would silently run alone.
  return { data: IN_MEMORY, ...("peers" in defaults && { peers: defaults["peers"] }) };
}

function lacksPort(admin: OwnOptions["admin"]): admin is Extract<typeof admin, object> {
  return typeof admin === "object" && admin !== null && admin.port === undefined;
}

function withVariable(error: unknown, defaults: Defaults): unknown {
  if (!isQuorateError(error)) return error;
  const { message, details } = error;
  const [rejected] = String(details["option"]).split("[");
  const used = Object.entries(startOptions).filter(([name]) => name in defaults);
  const variable = used.find(([name]) => name === rejected)?.[1].variable?.name;
  if (variable === undefined) return error;
  return copyError(error, {
    message: `the variable ${variable} is invalid: ${message}`,
    details: { ...details, variable },
  });
}

function parseNumber(text: string): unknown {
  return text.trim() === "" || Number.isNaN(Number(text)) ? text : Number(text);
}

/** Returns undefined unless the text is an array or an object. `[::1]:7101` is neither. */
function parseJson(text: string): unknown {
  try {
    return /^\s*[[{]/.test(text) ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}
