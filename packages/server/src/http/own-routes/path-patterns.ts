// Compares Hono's path patterns, such as `/carts/:id` and `/carts/*`, without a request.

import { splitRoutingPath } from "hono/utils/url";

/** Returns true if a path could match both patterns. It assumes that any regex can match. */
export function overlaps(first: string, second: string): boolean {
  const [left, right] = [splitRoutingPath(first), splitRoutingPath(second)];
  for (let index = 0; index < Math.max(left.length, right.length); index += 1) {
    if (matchesRest(left, index) || matchesRest(right, index)) return true;
    const [one, other] = [left[index], right[index]];
    if (one === undefined || other === undefined) return (one ?? other)?.endsWith("?") === true;
    if (one !== other && !isVariable(one) && !isVariable(other)) return false;
  }
  return true;
}

/** Returns true if `outer` is the same as `inner`, or is a wildcard that `inner` starts with. */
export function covers({ outer, inner }: Record<"outer" | "inner", string>): boolean {
  return outer === inner || (outer.endsWith("/*") && `${inner}/`.startsWith(outer.slice(0, -1)));
}

function matchesRest(segments: readonly string[], index: number): boolean {
  const segment = segments[index] ?? "";
  return segment.includes("{") || (index === segments.length - 1 && segment.endsWith("*"));
}

function isVariable(segment: string): boolean {
  return segment === "*" || segment.startsWith(":");
}
