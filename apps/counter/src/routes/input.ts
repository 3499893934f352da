// Assembles a command's input from the parts of an HTTP request. Validation is left to the command.

import { readJson, requestError } from "@quorate/server/http";
import type { Context } from "hono";
import type { Write } from "../state/registers.ts";

/**
 * An input type that satisfies both the counter and register commands. The value hasn't been
 * validated until the command has run, so don't rely on it before then.
 */
type Input = Write & { readonly name: string; readonly value: number };

const MAX_FIELDS = 32;
export const tooManyFields: string =
  "has too many unknown fields; see `GET /openapi.json` for the fields this route accepts";

/** Reads the request body, which must be either a JSON object or empty. */
export async function readFields(c: Context): Promise<object> {
  const body = await readJson(c, { unchecked: true });
  if (body === undefined) return {};
  if (typeof body !== "object" || body === null || Array.isArray(body)) {
    throw requestError("QUORATE_REQUEST_INVALID", "The body must be a JSON object.", { field: "" });
  }
  if (hasFewFields(body)) return body;
  throw requestError("QUORATE_REQUEST_INVALID", `The body ${tooManyFields}.`, { field: "" });
}

/**
 * Returns false if an object has far more fields than any command accepts. The command would reject
 * it too, but only after it had been copied and encoded several times.
 */
export function hasFewFields(value: unknown): boolean {
  return typeof value !== "object" || Object.keys(value ?? {}).length <= MAX_FIELDS;
}

/**
 * Merges the body's fields with those supplied by the route, such as the name in the URL path.
 *
 * An idempotency key is tied to the input's encoded bytes, so the fields are put in a fixed order
 * that matches the CLI's. Otherwise a retry that listed them in a different order would count as a
 * different request.
 */
export function inputOf(body: object, ofRoute: object): Input {
  const field = Object.keys(ofRoute).find((name) => Object.hasOwn(body, name));
  if (field !== undefined) {
    const message = `Unknown field "${field}". See \`GET /openapi.json\` for the fields this route accepts.`;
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
  return input as Input; // validated by the command
}
