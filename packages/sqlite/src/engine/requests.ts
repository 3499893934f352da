// Defines the requests that nodes send to the leader's SQL engine, and their wire format.
//
//   request   type · fencing token · [id · token · step, if the caller has or wants the write lock,
//             otherwise the sequence mark for a session's write] · payload
//
// Each request and response must fit in a single message. The lock holder can send a larger payload
// in chunks using `upload`, and fetch the rest of a larger response using `download`.

import type { Data } from "@quorate/state";
import { Decoder, Encoder } from "@quorate/state/internal";
import type { Fence, NodeProcess } from "../replication/summary.ts";
import type { Statement } from "../sql/statement.ts";

/**
 * | Type       | Payload         | Response    | Lock afterwards     |
 * | ---------- | --------------- | ----------- | ------------------- |
 * | `upload`   | a chunk         | `Step`      | kept                |
 * | `execute`  | statements      | `Step`      | kept                |
 * | `download` |                 | `Step`      | kept                |
 * | `write`    | `Work`          | results     | released            |
 * | `commit`   |                 |             | released            |
 * | `rollback` |                 |             | released            |
 * | `import`   | `ImportedPages` |             | kept                |
 * | `create`   | see importer.ts |             | released            |
 * | `fence`    | `Fence`         |             | released            |
 *
 * The first three types are *provisional*, meaning that the leader responds immediately and doesn't
 * write them to the log.
 */
const types = [
  "upload",
  "execute",
  "download",
  "write",
  "commit",
  "rollback",
  "import",
  "create",
  "fence",
] as const;

export type RequestType = (typeof types)[number];

/** Identifies a single acquisition of the write lock. */
export type Ticket = {
  /** See `ticketId`. */
  readonly id: string;
  /**
   * The token that the leader returned when step 0 acquired the lock, or 0 until that response
   * arrives.
   */
  readonly token: number;
  /** The sequence number of the provisional request, starting at 0. */
  readonly step: number;
  /** The maximum number of result bytes that the leader can send in one response. */
  readonly chunkBytes: number;
};

/** A write's position within its session. See calls/write-sequence.ts. */
export type SequenceMark = {
  readonly id: string;
  readonly number: number;
  /** True if this write can only run after the previous write in the sequence. */
  readonly follows: boolean;
};

export type SqlRequest = {
  readonly type: RequestType;
  readonly ticket: Ticket | undefined;
  /** Only set on `write` requests that don't have a ticket. */
  readonly mark?: SequenceMark | undefined;
  /** See fence.ts. */
  readonly fencingToken?: number | undefined;
  readonly payload: Uint8Array;
};

/** The response to a provisional request. `bytes` holds one chunk of the encoded completion. */
export type Step = {
  readonly token: number;
  readonly bytes: Uint8Array;
  readonly hasMore: boolean;
  /**
   * The hash of the version that the transaction started from, or null if there were pending writes
   * at the time.
   */
  readonly version: string | null;
};

/** A group of statements that commit atomically. */
export type Work = {
  readonly place: "alone" | "transaction" | "migration";
  readonly statements: readonly Statement[];
  /** For a `migrate` step, the checksums of all steps up to and including this one. */
  readonly steps?: readonly number[];
  /**
   * Only used for migrations. If this query returns a row, the statements are skipped and there are
   * no results.
   */
  readonly unless?: Statement;
};

export type ImportedPages = { readonly firstPage: number; readonly bytes: Uint8Array };

type Payloads = { execute: Statement[]; write: Work; import: ImportedPages; fence: Fence };

/** Space reserved in each message for a request's type and ticket, or for a response's envelope. */
export const OVERHEAD_BYTES = 512;

const writer = new Encoder();

/** Includes the run ID so that a node never reuses ticket IDs after a restart. */
export function ticketId({ nodeId, runId }: NodeProcess, counter: number): string {
  return `${nodeId} ${runId}-${counter}`;
}

export function ownerOfTicket(id: string): NodeProcess {
  const space = id.lastIndexOf(" ");
  return { nodeId: id.slice(0, space), runId: id.slice(space + 1, id.lastIndexOf("-")) };
}

export function encodeRequest(request: SqlRequest, fencingToken?: number): Uint8Array {
  const { type, ticket, mark, payload } = request;
  writer.values(types.indexOf(type), fencingToken, ticket?.id);
  if (ticket !== undefined) writer.values(ticket.token, ticket.step, ticket.chunkBytes);
  else if (mark === undefined) writer.value(undefined);
  else writer.values(mark.id, mark.number, mark.follows);
  writer.raw(payload);
  return writer.takePooled();
}

/**
 * Decodes a request without copying, so the payload aliases `bytes`. Throws
 * `QUORATE_INPUT_INVALID/malformedBytes` if the encoding is invalid.
 */
export function decodeRequest(bytes: Uint8Array): SqlRequest {
  const reader: Decoder = new Decoder(bytes);
  const type = types[reader.byte()] ?? reader.fail("an unknown database request type");
  const token = reader.value();
  const fencingToken = typeof token === "number" ? token : undefined;
  const id = reader.value();
  if (typeof id !== "string") {
    return {
      type,
      fencingToken,
      ticket: undefined,
      mark: readMark(reader),
      payload: reader.rest(),
    };
  }
  const ticket = {
    id,
    token: reader.wholeNumber(0),
    step: reader.wholeNumber(0),
    chunkBytes: reader.wholeNumber(1),
  };
  return { type, fencingToken, ticket, payload: reader.rest() };
}

function readMark(reader: Decoder): SequenceMark | undefined {
  const id = reader.value();
  if (typeof id !== "string") return undefined;
  return { id, number: reader.wholeNumber(1), follows: reader.value() === true };
}

export function encodePayload(value: Data): Uint8Array {
  writer.value(value);
  return writer.takePooled();
}

export function decodePayload<Type extends keyof Payloads>(
  _type: Type,
  bytes: Uint8Array,
): Payloads[Type] {
  // Requests only come from other nodes, so we trust the payload to match the request type.
  return new Decoder(bytes).data() as Payloads[Type];
}
