// Reads the name of a record, such as a counter or a register, from the path of a request.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Context } from "hono";
import { routePath } from "hono/route";
import { scopeOf } from "../context.ts";
import { pathOf, requestError } from "../responses/problem.ts";

export const maxNameBytes = 256;

/**
 * Works like `c.req.param`, but throws `QUORATE_REQUEST_INVALID/name` unless the parameter is 1 to
 * 256 bytes of correctly encoded UTF-8.
 */
export function nameParam(c: Context, parameter: string): string {
  // Throws if `c` is not the context of an authenticated request.
  scopeOf(c);
  const name = c.req.param(parameter);
  if (name === undefined) {
    throw new Error(
      `the route ${routePath(c)} has no parameter "${parameter}": ` +
        `correct the name in nameParam, or add :${parameter} to its path`,
    );
  }
  if (c.req.url.includes("%")) checkEncoding(c.req.url);
  return checkName(name);
}

/** Returns a name that URLs can carry. Throws `QUORATE_REQUEST_INVALID/name` for any other name. */
export function checkName(name: string): string {
  checkArgument(schema.string, "name", name);
  // URL parsers remove these segments, even if they are percent-encoded.
  if (name === "." || name === "..") {
    throw requestError("QUORATE_REQUEST_INVALID", `The name "${name}" cannot be used.`, {
      reason: "name",
    });
  }
  const sizeBytes = Buffer.byteLength(name);
  if (sizeBytes < 1 || sizeBytes > maxNameBytes) {
    const message = `The name has ${sizeBytes} bytes; 1 to ${maxNameBytes} are allowed.`;
    throw requestError("QUORATE_REQUEST_INVALID", message, { reason: "name" });
  }
  return name;
}

/** Hono leaves a malformed escape as it is, so `%ff` and `%25ff` would name the same record. */
function checkEncoding(url: string): void {
  const [path = ""] = pathOf(url).split(/[?#]/, 1);
  if (decoded(path) !== undefined) return;
  const message = "The name in the path is not valid percent-encoded UTF-8.";
  throw requestError("QUORATE_REQUEST_INVALID", message, { reason: "name" });
}

/** Returns the result because bundlers remove a call of `decodeURIComponent` that is not used. */
function decoded(path: string): string | undefined {
  try {
    return decodeURIComponent(path);
  } catch {
    return undefined;
  }
}
