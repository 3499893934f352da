// Removes the keys that remain from the transport which a flag or a variable has replaced. An
// operator swaps the transport with flags, and keeps the file and the variables for the way back.
//
// Each removal causes a warning, because the operator may rely on the protection of such a key.
// Keys that contradict each other within one source stay, and the later checks reject them.

import { type Adapters, usesSecret } from "../adapters.ts";
import { type Sources, variablesOf } from "./flags.ts";
import { isObject, type Unchecked, valueAt } from "./json.ts";
import { configKeys } from "./keys.ts";

type SourceName = keyof Sources;
type Selection = { readonly type: string; readonly by: SourceName };

/** Each source overrides those before it. */
const order: readonly SourceName[] = ["file", "variables", "flags"];
const secretKeys = configKeys.filter(({ name }) => name === "secret" || name === "secretFile");

export function withoutLeftovers(
  given: Sources,
  adapters: Adapters,
): { readonly sources: Sources; readonly warnings: readonly string[] } {
  const sources = structuredClone(given);
  const by = order.findLast((name) => typeOf(sources[name]) !== undefined) ?? "file";
  const selection = { type: typeOf(sources[by]) ?? "tcp", by };
  const warnings = [
    ...removeOtherSections(sources, selection),
    ...removeInsecure(sources, selection),
    ...removeSecrets(sources, selection, adapters),
  ];
  return { sources, warnings };
}

/**
 * A broker would otherwise take the certificates of the nodes for its own. Keys without a type
 * beside them stay, because they may be the protection of the selected transport.
 */
function* removeOtherSections(sources: Sources, { type, by }: Selection): Iterable<string> {
  const replacesTcp = type !== "tcp" && (typeOf(sources.file) ?? "tcp") === "tcp";
  for (const name of sourcesBefore(by)) {
    const section = sources[name]["transport"];
    const ownType = typeOf(sources[name]);
    if (!isObject(section) || ownType === type) continue;
    const keys = Object.keys(section).filter((key) => key !== "type");
    const names = keys.map((key) => `transport.${key}`).join(", ");
    if (ownType !== undefined) {
      delete sources[name]["transport"];
      if (keys.length === 0) continue;
      yield `the transport "${type}" ignores the keys of "${ownType}" in the ${name}: ${names}`;
    } else if (replacesTcp && ("tls" in section || "insecure" in section)) {
      yield `the transport "${type}" uses ${names} of the ${name}. ` +
        `Set the type there: to "${type}" if that is right, or to "tcp" if they are keys of TCP`;
    }
  }
}

/** No flag can unset `insecure`, which TCP rejects beside certificates. */
function* removeInsecure(sources: Sources, { type }: Selection): Iterable<string> {
  const tlsSource = sourceOfTls(sources);
  if (type !== "tcp" || tlsSource === undefined) return;
  for (const name of sourcesBefore(tlsSource)) {
    const section = sources[name]["transport"];
    if (!isObject(section) || section["insecure"] !== true) continue;
    const { insecure: _insecure, ...others } = section;
    sources[name]["transport"] = others;
    yield `transport.insecure in the ${name} has no effect: transport.tls protects the traffic`;
  }
}

function* removeSecrets(
  sources: Sources,
  selection: Selection,
  adapters: Adapters,
): Iterable<string> {
  const exclusion = exclusionOfSecret(sources, selection, adapters);
  if (exclusion === undefined) return;
  // As for `start`, a variable is only a default, and never contradicts a key.
  for (const name of new Set([...sourcesBefore(exclusion.by), "variables"] as const)) {
    for (const key of secretKeys) {
      if (sources[name][key.name] === undefined) continue;
      delete sources[name][key.name];
      const subject = name === "variables" ? variablesOf(key)[0] : `${key.name} in the ${name}`;
      yield `${subject} has no effect: ${exclusion.cause}`;
    }
  }
}

/** Returns why the transport takes no secret, and the source that has made it so. */
function exclusionOfSecret(sources: Sources, { type, by }: Selection, adapters: Adapters) {
  if (adapters.transports[type]?.usesBroker === true) {
    return { by, cause: "only the broker's accounts and TLS protect the traffic" };
  }
  if (!usesSecret(type, adapters)) {
    return { by, cause: `the row of the transport "${type}" lacks usesSecret` };
  }
  const tlsSource = type === "tcp" ? sourceOfTls(sources) : undefined;
  return tlsSource && { by: tlsSource, cause: "transport.tls protects the traffic" };
}

function sourceOfTls(sources: Sources): SourceName | undefined {
  return order.find((name) => valueAt(sources[name], ["transport", "tls"]) !== undefined);
}

function sourcesBefore(name: SourceName): readonly SourceName[] {
  return order.slice(0, order.indexOf(name));
}

function typeOf(source: Unchecked): string | undefined {
  const type = valueAt(source, ["transport", "type"]);
  return typeof type === "string" ? type : undefined;
}
