// Compares Hono's path patterns, such as `/carts/:id` and `/carts/*`, without a request.

import { splitRoutingPath } from "hono/utils/url";

/** Returns true if a path could match both patterns. When in doubt, it says that one could. */
export function overlaps(first: string, second: string): boolean {
  const [left, right] = [splitRoutingPath(first), splitRoutingPath(second)];
  for (let index = 0; index < Math.max(left.length, right.length); index += 1) {
    const [one, other] = [left[index], right[index]];
    const takesRest = matchesRest(left, index) || matchesRest(right, index);
    if (one === undefined || other === undefined) {
      return (one ?? other) === "*" || (one ?? other)?.endsWith("?") === true;
    }
    if (!couldMatch(one, other) && !couldMatch(other, one)) return false;
    if (takesRest) return true;
  }
  return true;
}

/** Returns true if `outer` is the same as `inner`, or is a wildcard that `inner` starts with. */
export function covers({ outer, inner }: Record<"outer" | "inner", string>): boolean {
  return outer === inner || (outer.endsWith("/*") && `${inner}/`.startsWith(outer.slice(0, -1)));
}

/** Says where a pattern has its first parameter that can contain slashes, such as `:path{.+}`. */
export function placeOfSlashes(pattern: string): "none" | "middle" | "end" {
  const segments = splitRoutingPath(pattern);
  const index = segments.findIndex(mayMatchSlash);
  if (index === -1) return "none";
  return index === segments.length - 1 ? "end" : "middle";
}

function matchesRest(segments: readonly string[], index: number): boolean {
  const segment = segments[index] ?? "";
  const isLast = index === segments.length - 1;
  return (isLast && segment.endsWith("*")) || mayMatchSlash(segment);
}

function mayMatchSlash(segment: string): boolean {
  return /[./]|\[\^|\\[SWD]/.test(regexOf(segment) ?? "");
}

/** Returns true if the `pattern` segment could match whatever the `other` segment stands for. */
function couldMatch(pattern: string, other: string): boolean {
  if (pattern.endsWith("*")) return other.startsWith(pattern.slice(0, -1));
  if (!pattern.startsWith(":")) return pattern === other;
  const regex = regexOf(pattern);
  if (regex === undefined || mayMatchSlash(pattern) || /^:|\*$/.test(other)) return true;
  return new RegExp(`^(?:${regex})$`).test(other);
}

/** Returns the regex in a segment such as `:id{[0-9]+}`. */
function regexOf(segment: string): string | undefined {
  return /^:[^{]*\{(.+)\}\??$/.exec(segment)?.[1];
}
