// The content of the requests and responses of discovery.ts. It is JSON whatever the codec is, so
// that an operator can read it with `nats sub`.

import { schema } from "@quorate/contracts/adapter-kit";

/** Describes the process that sends it. */
export type Announcement = {
  readonly nodeId: string;
  readonly incarnation: string;
  /** `process@host`. Two processes on copies of one store differ only in this field. */
  readonly address: string;
  /** The host name of the sender's machine. */
  readonly machine: string;
  /** The working directory of a sender that has no `subjectPrefix`. */
  readonly directory?: string | undefined;
  /** In a request: the only address that must respond. */
  readonly wanted?: string | undefined;
};

const MAX_BYTES = 8192;
const ADDRESS = /^\w{1,64}@[!-~]{1,255}$/;

const announcementSchema = schema.object<Announcement>({
  nodeId: schema.id,
  incarnation: schema.id,
  address: schema.is("process@host", (value) => typeof value === "string" && ADDRESS.test(value)),
  machine: schema.string,
  directory: schema.optional(schema.string),
  wanted: schema.optional(schema.string),
});

/**
 * True if the nodes may join one cluster. Nodes without `subjectPrefix` share their subjects with
 * every other application, so they must run on one machine and in one working directory.
 */
export function areOfOneApplication(one: Announcement, other: Announcement): boolean {
  if (one.directory !== other.directory) return false;
  return one.directory === undefined || one.machine === other.machine;
}

export function encodeAnnouncement(announcement: Announcement): Uint8Array {
  return Buffer.from(JSON.stringify(announcement));
}

/** Returns undefined if the bytes are not an announcement. */
export function decodeAnnouncement(data: Uint8Array): Announcement | undefined {
  if (data.length > MAX_BYTES) return undefined;
  try {
    const value: unknown = JSON.parse(Buffer.from(data).toString());
    // The cast is safe, because the schema has checked the value.
    return announcementSchema(value, "") === undefined ? (value as Announcement) : undefined;
  } catch {
    return undefined;
  }
}
