// Removes config keys left over from a transport that a flag or environment variable has
// overridden. This lets an operator switch transports with flags, while leaving the config file and
// environment as they are in case they need to roll back.
//
// Each removal produces a warning, because the operator may be relying on the key for security.
// Keys that conflict within a single source are kept, so that validation rejects them later.

import { type Adapters, usesSecret } from "../adapters.ts";
import { type Sources, variablesOf } from "./flags.ts";
import { isObject, type Unchecked, valueAt } from "./json.ts";
import { configKeys } from "./keys.ts";
import type { TransportKey } from "./transports.ts";

type SourceName = keyof Sources;
type Selection = { readonly key: TransportKey; readonly type: string; readonly by: SourceName };

/** Config sources, from lowest to highest precedence. */
const order: readonly SourceName[] = ["file", "variables", "flags"];
const sourceLabels: Readonly<Record<SourceName, string>> = {
  file: "config file",
  variables: "environment",
  flags: "flags",
};
const secretKeys = configKeys.filter(({ name }) => name === "secret" || name === "secretFile");

export function withoutLeftovers(
  given: Sources,
  adapters: Adapters,
): { readonly sources: Sources; readonly warnings: readonly string[] } {
  const sources = structuredClone(given);
  const old = selectionOf(sources, "transport");
  const next = selectionOf(sources, "newTransport");
  const warnings = [old, next].flatMap((selection) => [
    ...removeOtherSections(sources, selection),
    ...removeInsecure(sources, selection, adapters),
  ]);
  if (!needsSecret(sources, next, adapters)) warnings.push(...removeSecrets(sources, old));
  return { sources, warnings };
}

function selectionOf(sources: Sources, key: TransportKey): Selection {
  const by = order.findLast((name) => typeOf(sources[name], key) !== undefined) ?? "file";
  return { key, by, type: typeOf(sources[by], key) ?? (key === "transport" ? "tcp" : "") };
}

function needsSecret(sources: Sources, { key, type }: Selection, adapters: Adapters): boolean {
  return usesSecret(type, adapters) && (type !== "tcp" || sourceOfTls(sources, key) === undefined);
}

/**
 * Removes `transport` sections written for a different transport type. Otherwise a broker transport
 * would mistake the nodes' TCP certificates for its own. Sections without a `type` are kept,
 * because they may be what secures the selected transport.
 */
function* removeOtherSections(sources: Sources, { key, type, by }: Selection): Iterable<string> {
  const replacesTcp =
    key === "transport" && type !== "tcp" && (typeOf(sources.file, key) ?? "tcp") === "tcp";
  for (const name of sourcesBefore(by)) {
    const section = sources[name][key];
    const ownType = typeOf(sources[name], key);
    if (!isObject(section) || ownType === type) continue;
    const keys = Object.keys(section).filter((each) => each !== "type");
    const names = keys.map((each) => `${key}.${each}`).join(", ");
    if (ownType !== undefined) {
      delete sources[name][key];
      if (keys.length === 0) continue;
      yield `the "${type}" transport ignores these "${ownType}" keys set in ` +
        `the ${sourceLabels[name]}: ${names}`;
    } else if (replacesTcp && ("tls" in section || "insecure" in section)) {
      yield `the "${type}" transport is using ${names} from the ${sourceLabels[name]}. Set ` +
        `\`transport.type\` there to "${type}" if that's intended, or to "tcp" if those keys ` +
        "are meant for TCP";
    }
  }
}

/**
 * Removes `insecure` when a higher-precedence source enables TLS. TCP and NATS both reject the
 * combination, and there's no flag to unset `insecure`.
 */
function* removeInsecure(
  sources: Sources,
  { key, type }: Selection,
  adapters: Adapters,
): Iterable<string> {
  const tlsSource = sourceOfTls(sources, key);
  const usesBroker = adapters.transports[type]?.usesBroker === true;
  if ((type !== "tcp" && !usesBroker) || tlsSource === undefined) return;
  for (const name of sourcesBefore(tlsSource)) {
    const section = sources[name][key];
    if (!isObject(section) || section["insecure"] !== true) continue;
    const { insecure: _insecure, ...others } = section;
    sources[name][key] = others;
    yield `\`${key}.insecure\` in the ${sourceLabels[name]} has no effect because ` +
      `\`${key}.tls\` protects the traffic`;
  }
}

/**
 * Removes secrets that TCP's certificates have replaced. With any other transport they're kept, so
 * that validation rejects a secret that wouldn't protect anything.
 */
function* removeSecrets(sources: Sources, { type }: Selection): Iterable<string> {
  const tlsSource = sourceOfTls(sources, "transport");
  if (type !== "tcp" || tlsSource === undefined) return;
  // Always drop secrets that come from the environment. As in `start`, they're only defaults, so
  // they shouldn't conflict with explicit certificates.
  for (const name of new Set([...sourcesBefore(tlsSource), "variables"] as const)) {
    for (const key of secretKeys) {
      if (sources[name][key.name] === undefined) continue;
      delete sources[name][key.name];
      const subject =
        name === "variables" ? variablesOf(key)[0] : `\`${key.name}\` in the ${sourceLabels[name]}`;
      yield `${subject} has no effect because \`transport.tls\` protects the traffic`;
    }
  }
}

function sourceOfTls(sources: Sources, key: TransportKey): SourceName | undefined {
  return order.find((name) => valueAt(sources[name], [key, "tls"]) !== undefined);
}

function sourcesBefore(name: SourceName): readonly SourceName[] {
  return order.slice(0, order.indexOf(name));
}

function typeOf(source: Unchecked, key: TransportKey): string | undefined {
  const type = valueAt(source, [key, "type"]);
  return typeof type === "string" ? type : undefined;
}
