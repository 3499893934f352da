// Describes where a route expects each of its inputs, for use in error messages from
// `strict-routes.ts`.

import type { Declaration, Fields } from "../route-list.ts";
import { commonHeaders } from "./parameters.ts";

/**
 * Describes where the route expects the named input, ignoring differences such as case and
 * separators.
 */
export function findPlace(name: string, { query, headers, body }: Declaration): string | undefined {
  const wanted = normalize(name);
  const findIn = (fields: Fields = {}) =>
    Object.keys(fields).find((each) => normalize(each) === wanted);

  const field = typeof body === "object" ? findIn(body) : undefined;
  if (field !== undefined) return `the "${field}" field of the JSON body`;
  const parameter = findIn(query);
  if (parameter !== undefined) return `the "${parameter}" query parameter`;
  const header = findIn({ ...headers, ...commonHeaders });
  if (header !== undefined) return `the ${header} header`;
  // Batches and the CLI call this condition "if absent", so users may try that name here too.
  const meansIfNoneMatch = wanted === "ifabsent" && headers?.["If-None-Match"] !== undefined;
  return meansIfNoneMatch ? 'the "If-None-Match: *" header' : undefined;
}

/** Returns a sentence listing all of a route's inputs. */
export function describeInputs({ query = {}, headers, body }: Declaration): string {
  const parameters = listOf("parameters", query);
  const allHeaders = listOf("headers", { ...headers, ...commonHeaders });
  return `This route takes ${describeBody(body)}, ${parameters}, and ${allHeaders}.`;
}

function describeBody(body: Declaration["body"]): string {
  if (body === undefined) return "no body";
  if (typeof body === "string") return `its input as a body of type ${body}`;
  return `a JSON body with ${listOf("fields", body)}`;
}

function listOf(noun: string, fields: Fields): string {
  const names = Object.keys(fields);
  return names.length === 0 ? `no ${noun}` : `${noun} (${names.join(", ")})`;
}

/** Normalizes a name so that `minIndex`, `min_index` and `Raft-Min-Index` compare equal. */
function normalize(name: string): string {
  return name.toLowerCase().replaceAll(/^raft|[-_]/g, "");
}
