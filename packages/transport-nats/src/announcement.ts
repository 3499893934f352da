// Defines the payload of discovery requests and responses (see discovery.ts). It's always JSON,
// regardless of the configured codec, so that operators can inspect it with `nats sub`.

import { schema } from "@quorate/contracts/adapter-kit";
import { decodeJson } from "./json.ts";

/** The details that a process announces about itself during discovery. */
export type Announcement = {
  readonly nodeId: string;
  readonly incarnation: string;
  /**
   * A unique address in the form `process@host`. This is what distinguishes two processes running
   * on copies of the same store.
   */
  readonly address: string;
  /** The sender's hostname. */
  readonly machine: string;
  /** Identifies the sender's process. See `ownProcess`. */
  readonly process?: string | undefined;
  /** The sender's working directory. Only included if the sender doesn't set `subjectPrefix`. */
  readonly directory?: string | undefined;
  /** If this is set in a request, only the node with this address should respond. */
  readonly wanted?: string | undefined;
};

const ADDRESS = /^\w{1,64}@[!-~]{1,255}$/;

const announcementSchema = schema.object<Announcement>({
  nodeId: schema.id,
  incarnation: schema.id,
  address: schema.is("process@host", (value) => typeof value === "string" && ADDRESS.test(value)),
  machine: schema.string,
  process: schema.optional(schema.string),
  directory: schema.optional(schema.string),
  wanted: schema.optional(schema.string),
});

/**
 * Returns true if two nodes are allowed to join the same cluster. Nodes that don't set
 * `subjectPrefix` share the default subjects with other applications, so we only treat them as
 * related if they have the same host and working directory.
 */
export function areOfOneApplication(one: Announcement, other: Announcement): boolean {
  if (one.directory !== other.directory) return false;
  return one.directory === undefined || one.machine === other.machine;
}

/** Parses an announcement, or returns undefined if the data is invalid. */
export function decodeAnnouncement(data: Uint8Array): Announcement | undefined {
  // The cast is safe because `decodeJson` validates the value against the schema.
  return decodeJson(announcementSchema, data) as Announcement | undefined;
}
