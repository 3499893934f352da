// Reads and validates record names, such as those of counters and registers, in request paths.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Context } from "hono";
import { routePath } from "hono/route";
import { scopeOf } from "../context.ts";
import { badRequest, pathOf } from "../responses/problem.ts";

export const maxNameBytes = 256;

/**
 * Like `c.req.param`, but throws `QUORATE_REQUEST_INVALID/name` unless the parameter is 1 to 256
 * bytes of correctly encoded UTF-8.
 */
export function nameParam(c: Context, parameter: string): string {
  // Called only to check that `c` belongs to an authenticated request.
  scopeOf(c);
  const name = c.req.param(parameter);
  if (name === undefined) {
    throw new Error(
      `route ${routePath(c)} doesn't have a "${parameter}" parameter; fix the name passed to ` +
        `\`nameParam\`, or add \`:${parameter}\` to the route's path`,
    );
  }
  if (c.req.url.includes("%")) checkEncoding(c.req.url);
  return checkName(name);
}

/**
 * Checks that a name can be used in a URL and returns it. Throws `QUORATE_REQUEST_INVALID/name` if
 * it can't.
 */
export function checkName(name: string): string {
  checkArgument(schema.string, "name", name);
  // URL parsers strip dot segments, even when they're percent-encoded.
  if (name === "." || name === "..") {
    throw badRequest(`The name "${name}" cannot be used.`, { reason: "name" });
  }
  const sizeBytes = Buffer.byteLength(name);
  if (sizeBytes < 1 || sizeBytes > maxNameBytes) {
    const message = `The name must be 1 to ${maxNameBytes} bytes long, but is ${sizeBytes} bytes.`;
    throw badRequest(message, { reason: "name" });
  }
  return name;
}

/**
 * Throws `QUORATE_REQUEST_INVALID` if a URL's escapes aren't UTF-8. Hono would pass them to the
 * route undecoded, so `M%FCller` would silently be a different name from the one the client meant.
 */
export function checkUrlIsUtf8(url: string): void {
  if (!url.includes("%")) return;
  for (const { 0: escapes, index } of url.matchAll(/(?:%[\da-f]{2})+/gi)) {
    if (decoded(escapes) !== undefined) continue;
    const isInQuery = url.lastIndexOf("?", index) !== -1;
    const message =
      `"${escapes.slice(0, 48)}" in the ${isInQuery ? "query string" : "path"} is not valid ` +
      "percent-encoded UTF-8. Convert the text to UTF-8 before you encode it.";
    throw badRequest(message, isInQuery ? {} : { reason: "name" });
  }
}

/**
 * Rejects malformed escapes. Hono passes them through unchanged, so `%zz` and `%25zz` would
 * otherwise refer to the same record.
 */
function checkEncoding(url: string): void {
  const [path = ""] = pathOf(url).split(/[?#]/, 1);
  if (decoded(path) !== undefined) return;
  const message = "The name in the path is not valid percent-encoded UTF-8.";
  throw badRequest(message, { reason: "name" });
}

/**
 * The decoded path has to be returned, because bundlers remove `decodeURIComponent` calls whose
 * result is unused.
 */
function decoded(path: string): string | undefined {
  try {
    return decodeURIComponent(path);
  } catch {
    return undefined;
  }
}
