// Validates the name of a cluster or a node where the user passes it. With a name that no message
// can carry, a node would start, and then drop every message to its peers.

import { idRule, isId } from "@quorate/core/internal";
import { type Mismatch, text } from "../adapter-kit/schema.ts";

/** The schema of the name of a cluster or a node. */
export function idSchema(value: unknown, path: string): Mismatch | undefined {
  if (isId(value)) return undefined;
  return text(value, path) ?? { path, expected: idRule, value };
}
