// The requests that nodes send to the engine on the leader, and their bytes.
//
//   request   type · fencing token · [id · token · step, if the caller has or wants the write lock,
//             or else the mark of a session's write] · payload
//
// A request and its response must each fit a message. The holder of the lock sends a larger payload
// in chunks with `upload`, and fetches the rest of a larger response with `download`.

import type { Data } from "@quorate/state";
import { Decoder, Encoder } from "@quorate/state/internal";
import type { Statement } from "../sql/statement.ts";

/**
 * | Type       | Payload         | Response    | The lock afterwards |
 * | ---------- | --------------- | ----------- | ------------------- |
 * | `upload`   | a chunk         | `Step`      | kept                |
 * | `execute`  | statements      | `Step`      | kept                |
 * | `download` |                 | `Step`      | kept                |
 * | `write`    | `Work`          | results     | released            |
 * | `commit`   |                 |             | released            |
 * | `rollback` |                 |             | released            |
 * | `import`   | `ImportedPages` |             | kept                |
 * | `create`   | see importer.ts |             | released            |
 * | `fence`    |                 |             | released            |
 *
 * The first three types are provisional: they get a response at once, and are not logged.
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

/** Names one use of the write lock. */
export type Ticket = {
  /** See `ticketId`. */
  readonly id: string;
  /**
   * The leader's token from the response to step 0, which takes the lock. 0 before that response.
   */
  readonly token: number;
  /** Counts the provisional requests, from 0. */
  readonly step: number;
  /** The most bytes of a result that one response can carry to the caller. */
  readonly chunkBytes: number;
};

/** The place of a write among those of its session. See calls/write-sequence.ts. */
export type SequenceMark = {
  readonly id: string;
  readonly number: number;
  /** True if the write must not run before the write with the previous number. */
  readonly follows: boolean;
};

export type SqlRequest = {
  readonly type: RequestType;
  readonly ticket: Ticket | undefined;
  /** Only a `write` without a ticket can have it. */
  readonly mark?: SequenceMark | undefined;
  /** See fence.ts. */
  readonly fencingToken?: number | undefined;
  readonly payload: Uint8Array;
};

/** The response to a provisional request. `bytes` is a chunk of an encoded completion. */
export type Step = {
  readonly token: number;
  readonly bytes: Uint8Array;
  readonly hasMore: boolean;
  /** The hash of the version on which the transaction began, unless writes were pending then. */
  readonly version: string | null;
};

/** Statements that commit together. */
export type Work = {
  readonly place: "alone" | "transaction" | "migration";
  readonly statements: readonly Statement[];
  /** For a step of `migrate`: the checksums of all steps up to it. */
  readonly steps?: readonly number[];
  /** For a migration. If this query returns a row, the work does nothing and has no results. */
  readonly unless?: Statement;
};

export type ImportedPages = { readonly firstPage: number; readonly bytes: Uint8Array };

type Payloads = { execute: Statement[]; write: Work; import: ImportedPages };

/** The room for the type and the ticket of a request, and for the fields around a response. */
export const OVERHEAD_BYTES = 512;

const writer = new Encoder();

/** A process. Its `runId` is random, so that the tickets of a restarted node never repeat. */
type TicketOwner = { readonly nodeId: string; readonly runId: string };

export function ticketId({ nodeId, runId }: TicketOwner, counter: number): string {
  return `${nodeId} ${runId}-${counter}`;
}

export function ownerOfTicket(id: string): TicketOwner {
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

/** The payload shares the memory of `bytes`. Throws `QUORATE_INPUT_INVALID/malformedBytes`. */
export function decodeRequest(bytes: Uint8Array): SqlRequest {
  const reader: Decoder = new Decoder(bytes);
  const type = types[reader.byte()] ?? reader.fail("an unknown request for the database");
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
  // Only nodes send requests, so the value has the type that the type of the request implies.
  return new Decoder(bytes).data() as Payloads[Type];
}
