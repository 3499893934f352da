// Rejects wrong and contradictory options of `start`, before it creates a file or opens a port.

import { QuorateError } from "@quorate/contracts";
import { check, isLoopback, schema } from "@quorate/contracts/adapter-kit";
import { optionNames } from "@quorate/node/internal";
import {
  checkOptionNames,
  type OptionNames,
  placementOf,
  sharedFields,
  usesBroker,
} from "@quorate/raft/internal";
import { IN_MEMORY, needsCodec } from "./adapters.ts";
import type { OwnOptions } from "./options.ts";
import { addressesOf } from "./addresses.ts";

const { anyObject, is, listOf, optional, text } = schema;

const textOrList: schema.Schema = (value, path) =>
  (Array.isArray(value) ? listOf(text) : text)(value, path);

/** The types of the options that `start` reads. `startNode` checks the contents of the objects. */
const ownSchemas: Readonly<Record<keyof OwnOptions, schema.Schema>> = {
  cluster: sharedFields.cluster,
  data: text,
  peers: textOrList,
  voters: sharedFields.voters,
  // `checkSecret` checks the secret, because the usual error would quote its value.
  secret: () => undefined,
  listen: (value, path) => (typeof value === "number" ? undefined : text(value, path)),
  address: sharedFields.address,
  bootstrapUntil: sharedFields.bootstrapUntil,
  ephemeral: sharedFields.ephemeral,
  // `adminOptionsOf` checks this option while it parses it.
  admin: () => undefined,
  id: sharedFields.id,
  members: sharedFields.members,
  worker: is("true, false or an object", (value) => ["boolean", "object"].includes(typeof value)),
  storage: anyObject,
  snapshots: anyObject,
  transport: is("a transport or a function", (value) => Object(value) === value),
  codec: anyObject,
};

type Name = keyof OwnOptions;
type Conflict = {
  readonly options: readonly [Name, Name];
  readonly cause: string;
  readonly hint: string;
  /** Default: always. */
  readonly applies?: (options: OwnOptions) => boolean;
};

const withEphemeral = (name: Name, { cause }: Pick<Conflict, "cause">): Conflict => ({
  options: [name, "ephemeral"],
  cause,
  hint: `remove ephemeral if the data must survive; otherwise remove ${name}`,
});

const withAdapter = (name: Name, { adapter }: { readonly adapter: Name }): Conflict => ({
  options: [name, adapter],
  cause: `${name} applies only to the default ${adapter}`,
  hint: `remove ${name}, and pass it to your ${adapter}`,
});

/** Pairs of options that exclude each other. */
const conflicts: readonly Conflict[] = [
  withEphemeral("data", { cause: "an ephemeral node writes no files" }),
  withEphemeral("storage", { cause: "an ephemeral node keeps its log in memory" }),
  withEphemeral("bootstrapUntil", { cause: "ephemeral nodes may always bootstrap a cluster" }),
  withAdapter("data", { adapter: "storage" }),
  {
    ...withAdapter("codec", { adapter: "transport" }),
    applies: ({ transport }) => !needsCodec(transport),
  },
  {
    options: ["secret", "transport"],
    cause: "nodes connect only to the broker, whose accounts and TLS protect the traffic",
    hint: "remove secret, and connect to the broker with tls:// and a login",
    applies: usesBroker,
  },
  {
    ...withAdapter("secret", { adapter: "transport" }),
    hint: "remove secret. Pass it to tcp({ secret })",
  },
];

const NEW_SECRET =
  "create one with `openssl rand -base64 32`, and give it to all nodes as QUORATE_SECRET";

/** Returns the names of the options of `start`, and of the options within each group. */
export function startOptionNames(): OptionNames {
  const { names, groups } = optionNames();
  return { names: [...Object.keys(ownSchemas), ...names], groups };
}

/** Throws `QUORATE_OPTIONS_INVALID` unless `options` is an object with only known names. */
export function checkStartNames(options: object): void {
  checkOptionNames("start", options, startOptionNames());
}

/** Throws `QUORATE_OPTIONS_INVALID` with the first mistake and its remedy. */
export function checkOptions(options: OwnOptions): void {
  for (const [name, expected] of Object.entries(ownSchemas)) {
    const value: unknown = Reflect.get(options, name);
    check(optional(expected), { name, value, hint: hintFor(name, value) });
  }
  const isSet = (name: Name) => isSetIn(options, name);
  for (const { options: pair, cause, hint, applies } of conflicts) {
    if (!pair.every(isSet) || applies?.(options) === false) continue;
    throw invalid(pair[0], `${pair.join(" and ")} exclude each other: ${cause}`, hint);
  }
  const placement = placementOf(options);
  if (options.data === IN_MEMORY && placement.type !== "alone") {
    const other = placement.type === "broker" ? "transport" : placement.type;
    const message = `data "${IN_MEMORY}" is one private node, so it cannot have ${other}`;
    throw invalid("data", message, `remove ${other}, or set data to a directory`);
  }
  checkSecret(options);
}

/** Returns true if one of `options` excludes the option `name`. */
export function isExcluded(name: Name, options: OwnOptions): boolean {
  if (name === "peers") return options.members !== undefined;
  return conflicts.some(
    ({ options: [first, second] }) => first === name && isSetIn(options, second),
  );
}

function isSetIn(options: OwnOptions, name: Name): boolean {
  return options[name] !== undefined && options[name] !== false;
}

/**
 * Returns the hint for an option of the wrong type. The usual cause is an environment variable: its
 * value is always a string, and that string may be empty.
 */
function hintFor(name: string, value: unknown): string {
  if (value === "") return "give its environment variable a value, or unset the variable";
  if (typeof value !== "string") return "correct this option";
  if (name === "voters") return "convert the string: voters: Number(process.env.VOTERS ?? 3)";
  if (name === "members") return "parse the string, or pass addresses without names as peers";
  if (name === "storage") return "pass a directory as the option data";
  if (name === "transport" || name === "codec") return "pass an adapter, not its name";
  const isFlag = name === "ephemeral" || name === "worker";
  return isFlag ? `compare the string: ${name}: value === "true"` : "correct this option";
}

/** Requires a secret if the default transport uses an address beyond loopback. */
function checkSecret(options: OwnOptions): void {
  const { secret, transport } = options;
  const addresses = addressesOf(options);
  if (optional(textOrList)(secret, "secret") !== undefined) {
    throw invalid("secret", "secret must be a string or strings that are not empty", NEW_SECRET);
  }
  if (addresses.length === 0 || transport !== undefined || secret !== undefined) return;
  if ("secret" in options) {
    const message = "secret is undefined, probably because its environment variable is not set";
    throw invalid("secret", message, NEW_SECRET);
  }
  const exposed = addresses.find((address) => !isLoopback(address));
  if (exposed === undefined) return;
  const withoutLogin = exposed.slice(exposed.lastIndexOf("@") + 1);
  const message =
    `${withoutLogin} is not a loopback address, and the option secret is missing: ` +
    "every program in that network could read and change the data";
  throw invalid("secret", message, NEW_SECRET);
}

function invalid(option: string, message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint, details: { option } });
}
