// Joins the parts of a request into the input of a command. The command checks that input.

import { readJson, requestError } from "@quorate/server/http";
import type { Context } from "hono";
import type { Write } from "../state/registers.ts";

/** Fits the commands of counters and of registers. Trust it only after the command has run. */
type Input = Write & { readonly name: string };

/** Reads a body that is a JSON object, or empty. */
export async function readFields(c: Context): Promise<object> {
  const body = await readJson(c, { unchecked: true });
  if (body === undefined) return {};
  if (typeof body === "object" && body !== null && !Array.isArray(body)) return body;
  throw requestError("QUORATE_REQUEST_INVALID", "The body must be a JSON object.", { field: "" });
}

/**
 * Returns the fields of a body with the fields that the route sets, such as the name in its path.
 *
 * An idempotency key belongs to the bytes of an input. So the fields get one order, which the
 * command line uses too: otherwise a retry in another order would count as a different request.
 */
export function inputOf(body: object, ofRoute: object): Input {
  const field = Object.keys(ofRoute).find((name) => Object.hasOwn(body, name));
  if (field !== undefined) {
    const message = `The field "${field}" is unknown here. GET /openapi.json lists the fields.`;
    throw requestError("QUORATE_REQUEST_INVALID", message, { field });
  }
  const input: object = {
    name: undefined,
    by: undefined,
    key: undefined,
    value: undefined,
    ttlMs: undefined,
    expected: undefined,
    ...body,
    ...ofRoute,
  };
  return input as Input; // the command checks it
}
