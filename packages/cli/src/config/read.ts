// Reads values by the table of options: reports unknown keys, missing keys, wrong types and values out of bounds.

import { isObject, isOption, type Option, type Options } from "./option.ts";
import { type Given, memberOptions, options } from "./options.ts";
import { didYouMean, type Problems, seeExample } from "./problems.ts";

/** One option and its path, such as `["raft", "heartbeatMs"]`. */
export type ListedOption = { readonly path: readonly string[]; readonly option: Option };

/** Every option of a configuration, in the order of the table. */
export function listOptions(
  table: Options = options,
  parent: readonly string[] = [],
): readonly ListedOption[] {
  return Object.entries(table).flatMap(([key, node]) => {
    const path = [...parent, key];
    return isOption(node) ? [{ path, option: node }] : listOptions(node, path);
  });
}

/** Reports keys and types that are wrong. If there are none, the result is complete. */
export function readGiven(raw: unknown, problems: Problems): Given {
  const given = readObject(options, raw, { path: "", problems });
  if (given["members"] === undefined) return given as Given; // the table describes the type
  const members = Object.entries(given["members"] ?? {}).map(([id, member]) => [
    id,
    readObject(memberOptions, member, { path: `members.${id}`, problems }),
  ]);
  // The table describes both the checks and the type.
  return { ...given, members: Object.fromEntries(members) as unknown } as Given;
}

/** Reports values of the right type that are out of bounds. */
export function checkBounds(given: Given, problems: Problems): void {
  for (const { path, option } of listOptions()) {
    const value = valueAt(given, path);
    const fault = value === undefined ? undefined : option.fault?.(value);
    if (fault === undefined) continue;
    const shown = option.default === undefined ? "" : `, ${JSON.stringify(option.default)}`;
    problems.add(path.join("."), fault, option.hint ?? `Remove it to use the default${shown}.`);
  }
}

type Place = { readonly path: string; readonly problems: Problems };

/** Returns the object without keys that are undefined. */
function readObject(
  table: Options,
  value: unknown,
  { path, problems }: Place,
): Record<string, unknown> {
  if (!isObject(value)) {
    problems.add(path, `must be an object, found ${shortJson(value)}`, seeExample);
    return {};
  }
  const known = Object.keys(table);
  for (const key of Object.keys(value).filter((name) => !known.includes(name))) {
    const hint = `Keys ${path === "" ? "of a configuration" : `of "${path}"`}: ${known.join(", ")}.`;
    problems.add(path, `unknown key "${key}"${didYouMean(key, known)}`, hint);
  }
  const read: Record<string, unknown> = {};
  for (const [key, node] of Object.entries(table)) {
    const place = path === "" ? key : `${path}.${key}`;
    const child = value[key];
    if (child === undefined) {
      if (!isOption(node) || !node.isRequired) continue;
      problems.add(place, `is missing, must be ${node.expected}`, node.hint ?? seeExample);
    } else if (!isOption(node)) read[key] = readObject(node, child, { path: place, problems });
    else if (node.accepts(child)) read[key] = child;
    else problems.add(place, `must be ${node.expected}, found ${shortJson(child)}`, seeExample);
  }
  return read;
}

export function valueAt(config: unknown, path: readonly string[]): unknown {
  return path.reduce<unknown>(
    (parent, key) => (isObject(parent) ? parent[key] : undefined),
    config,
  );
}

function shortJson(value: unknown): string {
  const json = JSON.stringify(value) ?? typeof value;
  return json.length > 60 ? `${json.slice(0, 57)}...` : json;
}
