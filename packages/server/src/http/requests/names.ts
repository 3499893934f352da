// Names of things in the replicated state, out of a path that is not trusted.

import { pathOf, requestError } from "../responses/problem.ts";

export const maxNameBytes = 256;

/** Returns the segments of the parameters of a route: `name` is 3 in `/v1/counters/:name`. */
export function parametersOf(path: string): ReadonlyMap<string, number> {
  return new Map(
    path
      .split("/")
      .flatMap((segment, at) => (segment.startsWith(":") ? [[segment.slice(1), at]] : [])),
  );
}

/** Returns the name in a segment of the path, percent-decoded. Throws `QUORATE_NAME_INVALID`. */
export function nameInPath(url: string, position: number): string {
  const segment = segmentAt(pathOf(url), position);
  // The common case: nothing to decode and too short to be too long.
  if (segment.length <= maxNameBytes && /^[\w-]+$/.test(segment)) return segment;
  return checkName(decode(segment));
}

/** A name that URLs can carry, of 1 to 256 bytes. Throws `QUORATE_NAME_INVALID`. */
export function checkName(name: string): string {
  // URLs drop such segments on the way, percent-encoded or not, so most clients could never name them.
  if (name === "." || name === "..")
    throw requestError("QUORATE_NAME_INVALID", `The name "${name}" cannot be used.`);
  const sizeBytes = Buffer.byteLength(name);
  if (sizeBytes < 1 || sizeBytes > maxNameBytes) {
    throw requestError(
      "QUORATE_NAME_INVALID",
      `The name has ${sizeBytes} bytes; 1 to ${maxNameBytes} are allowed.`,
    );
  }
  return name;
}

function segmentAt(path: string, position: number): string {
  // The router has matched the path, so the segment exists.
  let start = 0;
  for (let passed = 0; passed < position; passed += 1) start = path.indexOf("/", start) + 1;
  const rest = path.slice(start);
  const end = rest.search(/[/?#]/);
  return end === -1 ? rest : rest.slice(0, end);
}

function decode(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    throw requestError(
      "QUORATE_NAME_INVALID",
      "The name in the path is not valid percent-encoded UTF-8.",
    );
  }
}
