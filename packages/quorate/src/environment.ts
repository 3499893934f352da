// The variables `QUORATE_*` are the defaults of six options, as `PG*` are for `pg`.

import { isQuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import { IN_MEMORY } from "./adapters.ts";
import { adminOptionsOf } from "./admin.ts";
import { isExcluded } from "./check-options.ts";
import type { OwnOptions } from "./options.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * An empty variable usually means that a deploy has failed to fill it. It is rejected where the
 * default would do harm: without peers, for example, each node would be a cluster of its own.
 */
const variables = {
  QUORATE_PEERS: { option: "peers", mayBeEmpty: false },
  QUORATE_SECRET: { option: "secret", mayBeEmpty: false },
  QUORATE_DATA: { option: "data", mayBeEmpty: false },
  QUORATE_LISTEN: { option: "listen", mayBeEmpty: true },
  QUORATE_ADMIN: { option: "admin", mayBeEmpty: true },
  QUORATE_BOOTSTRAP_UNTIL: { option: "bootstrapUntil", mayBeEmpty: true },
} as const;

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
    const admin = adminOptionsOf(options.admin, defaults["admin"]);
    return await run({ ...options, ...defaults, admin });
  } catch (error) {
    throw withVariable(error, defaults);
  }
}

/** True if the deploy provides a secret, even if an option has overridden it. */
export function hasSecretVariable(): boolean {
  return Boolean(process.env["QUORATE_SECRET"]);
}

/** An option wins over its own variable, and over a variable that would contradict it. */
function defaultsFor(options: OwnOptions, environment: Environment): Record<string, string> {
  const defaults: Record<string, string> = {};
  for (const [name, { option, mayBeEmpty }] of Object.entries(variables)) {
    if (isGiven(option, options) || isExcluded(option, options)) continue;
    const value = environment[name];
    if (value === undefined || (value === "" && mayBeEmpty)) continue;
    defaults[option] = value;
  }
  return defaults;
}

function isGiven(option: keyof OwnOptions, options: OwnOptions): boolean {
  const { admin } = options;
  // A program may set the tokens of `admin`, and leave its address to the deploy.
  if (option === "admin" && typeof admin === "object") return admin?.port !== undefined;
  return options[option] !== undefined;
}

function withVariable(error: unknown, defaults: Readonly<Record<string, string>>): unknown {
  if (!isQuorateError(error)) return error;
  const { message, details } = error;
  const [rejected] = String(details["option"]).split("[");
  const used = Object.entries(variables).filter(([, { option }]) => option in defaults);
  const [variable] = used.find(([, { option }]) => option === rejected) ?? [];
  if (variable === undefined) return error;
  return copyError(error, {
    message: `the variable ${variable} is invalid: ${message}`,
    details: { ...details, variable },
  });
}
