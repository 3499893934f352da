// Finds keys that appear twice in a JSON object, because `JSON.parse` silently keeps only the last
// one.

import { parse, type ValueNode } from "@humanwhocodes/momoa";

/** A key's dotted name, such as `members.n1`, and the line on which it appears again. */
type RepeatedKey = { readonly name: string; readonly line: number };

/** Returns the first repeated key in `json`, which must be valid JSON. */
export function findRepeatedKey(json: string): RepeatedKey | undefined {
  const [first] = repeatedKeysIn(parse(json).body, []);
  return first;
}

function* repeatedKeysIn(node: ValueNode, path: readonly string[]): Generator<RepeatedKey> {
  if (node.type === "Array") {
    for (const [at, { value }] of node.elements.entries()) {
      yield* repeatedKeysIn(value, [...path, String(at)]);
    }
  }
  if (node.type !== "Object") return;
  const seen = new Set<string>();
  for (const { name, value, loc } of node.members) {
    const key = name.type === "String" ? name.value : name.name;
    if (seen.has(key)) yield { name: [...path, key].join("."), line: loc.start.line };
    seen.add(key);
    yield* repeatedKeysIn(value, [...path, key]);
  }
}
