// Reads option defaults from `QUORATE_*` environment variables, much as `pg` does with `PG*`. Each
// option's variable is declared in its entry in the options table.

import { isQuorateError } from "@quorate/contracts";
import {
  checkVariableEncoding,
  copyError,
  type OptionRow,
  rejectUnusedVariables,
} from "@quorate/contracts/internal";
import { IN_MEMORY, usesDefaultTcp } from "./adapters.ts";
import { type OwnOptions, parseAddress, startOptions } from "./options.ts";
import { hasOwnCredentials } from "./unused-secret.ts";

type Environment = Readonly<Record<string, string | undefined>>;
type Defaults = Readonly<Record<string, unknown>>;

/**
 * Fills in defaults from the environment and passes the resulting options to `run`. If `run`
 * rejects a value that came from an environment variable, the variable's name is added to the
 * error. Any other `QUORATE_*` variable is refused, unless it's one of the `callerVariables`.
 */
export async function withEnvironment<Options extends OwnOptions, Result>(
  options: Options,
  environment: Environment,
  run: (options: Options) => Promise<Result>,
  callerVariables: readonly string[] = [],
): Promise<Result> {
  if (options.data === IN_MEMORY) return run(options);
  checkVariableEncoding(environment);
  const ownVariables = Object.values(startOptions).flatMap(({ variable }) => variable?.name ?? []);
  const used = [...ownVariables, ...callerVariables];
  const alternative = `Other options have to be set in code; the node only reads ${used.join(", ")}`;
  rejectUnusedVariables(environment, { used, alternative });
  const defaults = defaultsFor(options, environment);
  const complete = { ...options, ...defaults };
  try {
    return await run(complete);
  } catch (error) {
    throw withVariable(error, defaults);
  }
}

/**
 * Converts an environment variable or flag value to the type given by a JSON Schema. Values that
 * can't be converted are returned unchanged, so that validation reports the same error as it would
 * for an option set in code.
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
      // Tuple options contain numbers, and all other array options contain strings.
      const items = text.split(",");
      return parseJson(text) ?? (Array.isArray(json["items"]) ? items.map(parseNumber) : items);
    }
    default:
      return (json && parseJson(text)) ?? text;
  }
}

/**
 * Collects defaults from the environment. An explicit option takes precedence over its own variable
 * and over any other variable that would conflict with it.
 */
function defaultsFor(options: OwnOptions, environment: Environment): Defaults {
  const given: Defaults = options;
  const isSet = (name: string) => given[name] !== undefined && given[name] !== false;
  const defaults: Record<string, unknown> = {};
  for (const [name, { variable, json }] of Object.entries(startOptions)) {
    if (variable === undefined || variable.unless?.some(isSet) === true) continue;
    const text = environment[variable.name];
    if (text === undefined || (text === "" && variable.rejectsEmpty !== true)) continue;
    // An empty secret is only a mistake if the default transport needs it.
    if (
      name === "secret" &&
      !usesDefaultTcp(options) &&
      (text === "" || hasOwnCredentials(options))
    ) {
      continue;
    }
    if (given[name] === undefined) {
      defaults[name] = parseOption(json, text);
    } else if (name === "admin" && lacksPort(options.admin)) {
      // Merge the two, so that an application can set the admin tokens in code and leave the
      // address to the deployment.
      const address = parseAddress(text);
      const host = options.admin.host ?? address?.host;
      defaults[name] = address === undefined ? text : { ...options.admin, ...address, host };
    }
  }
  if (defaults["data"] !== IN_MEMORY) return defaults;
  // Keep `peers` so that validation rejects the combination. Otherwise every node in the deployment
  // would silently run standalone.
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
    message: `invalid environment variable ${variable}: ${message}`,
    details: { ...details, variable },
  });
}

function parseNumber(text: string): unknown {
  return text.trim() === "" || Number.isNaN(Number(text)) ? text : Number(text);
}

/**
 * Parses a JSON array or object. Returns undefined for anything else, including IPv6 addresses such
 * as `[::1]:7101` that only look like JSON.
 */
function parseJson(text: string): unknown {
  try {
    return /^\s*[[{]/.test(text) ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}
