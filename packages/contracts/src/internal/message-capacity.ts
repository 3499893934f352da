// Finds how much data fits into a message of a transport, after its codec has encoded the message.
//
// A leader that has appended an entry cannot take it back. If the entry fits into no message, no
// later write commits either. So a node measures its codec once, at its start, with the messages
// that encode worst. A codec declares nothing, and a write pays for no further encoding.

import { defaultLimits, ENTRY_OVERHEAD_BYTES } from "@quorate/core/internal";
import type { Codec } from "../codec.ts";
import { codeOf, messageOf, QuorateError } from "../errors.ts";
import type { Envelope, Message } from "../message.ts";
import type { Transport } from "../transport.ts";
import {
  type Filler,
  largestAnnouncement,
  largestAppend,
  largestCall,
  largestSnapshotChunk,
  randomFiller,
  withLongestIds,
} from "./largest-messages.ts";

/** The sizes before encoding with which a message fits, whatever its ids, numbers and bytes are. */
export type MessageCapacity = {
  /** All bytes in a call, a response, a snapshot request, or an append request with one entry. */
  readonly dataBytes: number;
  /** A command. It leaves room for the header with which a follower forwards it. */
  readonly commandBytes: number;
  /** The entries of one append request, as the core's limit `maxAppendBytes` counts them. */
  readonly appendBytes: number;
  /** The data of an announcement. */
  readonly announcementBytes: number;
  /** Names the transport's limit and the codec, for an error message. */
  readonly origin: string;
};

/** The room for four ids of the greatest length in UTF-8, and for the numbers of a message. */
const ENVELOPE_BYTES = 3 * 1024 + 256;
const CALL_HEADER_BYTES = 768;
/** The port permits a lower limit on the control lane, down to this size. */
const CONTROL_LANE_BYTES = 16 * 1024;
const SAMPLE_BYTES = 16 * 1024;

/**
 * Returns the capacity of a transport's messages. The search for `commandBytes` ends at
 * `wantedBytes`.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if the codec fails to encode a valid message.
 */
export function measureCapacity(
  { maxMessageBytes, codec }: Pick<Transport, "maxMessageBytes" | "codec">,
  wantedBytes: number,
): MessageCapacity {
  const limitBytes = Math.min(maxMessageBytes, codec?.maxBytes ?? maxMessageBytes);
  const controlLimitBytes = Math.min(limitBytes, CONTROL_LANE_BYTES);
  const gauge = codec === undefined ? undefined : new CodecGauge(codec);
  const fit = (build: Build, bounds: Bounds): number => {
    const upToBytes = Math.max(0, Math.min(bounds.upToBytes, bounds.limitBytes - ENVELOPE_BYTES));
    return gauge?.largestFitting(build, { ...bounds, upToBytes }) ?? upToBytes;
  };

  let dataBytes = wantedBytes + CALL_HEADER_BYTES;
  for (const build of [oneEntry, largestCall, largestSnapshotChunk]) {
    dataBytes = fit(build, { upToBytes: dataBytes, limitBytes });
  }
  const commandBytes = Math.max(0, dataBytes - CALL_HEADER_BYTES);
  const wantedAppendBytes = Math.min(commandBytes, defaultLimits.maxAppendBytes);
  const encoding = codec === undefined ? "" : `, as the codec "${codec.name}" encodes them`;
  return {
    dataBytes,
    commandBytes,
    appendBytes: fit(smallEntries, { upToBytes: wantedAppendBytes, limitBytes }),
    announcementBytes: fit(largestAnnouncement, {
      upToBytes: dataBytes,
      limitBytes: controlLimitBytes,
    }),
    origin: `the transport carries messages of at most ${limitBytes} bytes${encoding}`,
  };
}

/** Returns a message whose content has the size of `data`. */
type Build = (data: Uint8Array) => Message;

/** The most content that is wanted, and the limit of the encoded message. */
type Bounds = { readonly upToBytes: number; readonly limitBytes: number };

function oneEntry(data: Uint8Array): Message {
  return largestAppend([data]);
}

/** One byte for each entry costs the most overhead, including the padding of base64. */
function smallEntries(data: Uint8Array): Message {
  const length = Math.floor(data.length / ENTRY_OVERHEAD_BYTES);
  return largestAppend(Array.from({ length }, (_, at) => data.subarray(at, at + 1)));
}

/** Measures the messages of one codec. */
class CodecGauge {
  readonly #codec: Codec;
  /**
   * The size can depend on the bytes: a list of numbers is longest for 255, a string with escapes
   * for a control character, and compressed data for random bytes.
   */
  readonly #fillers: readonly Filler[];

  constructor(codec: Codec) {
    this.#codec = codec;
    const costliest = new Set([this.#costliestByte(oneEntry), this.#costliestByte(largestCall)]);
    const repeated = [...costliest].map((byte): Filler => {
      return (length) => new Uint8Array(length).fill(byte);
    });
    this.#fillers = [...repeated, randomFiller];
  }

  /** Returns a size of the content with which the message fits, close to the largest such size. */
  largestFitting(build: Build, { upToBytes, limitBytes }: Bounds): number {
    // If a sample shows twice the room that is needed, the start need not encode megabytes.
    if (upToBytes > SAMPLE_BYTES) {
      const estimatedBytes = (this.#worstSize(build, SAMPLE_BYTES) * upToBytes) / SAMPLE_BYTES;
      if (2 * estimatedBytes <= limitBytes) return upToBytes;
    }
    let contentBytes = upToBytes;
    while (contentBytes > 0) {
      const sizeBytes = this.#worstSize(build, contentBytes);
      if (sizeBytes <= limitBytes) break;
      const share = Number.isFinite(sizeBytes) ? limitBytes / sizeBytes : 0.9;
      // The size is not quite proportional to the content, so each step goes a little further.
      contentBytes = Math.floor(contentBytes * share * 0.995);
    }
    return contentBytes;
  }

  #costliestByte(build: Build): number {
    const sizes = Array.from({ length: 256 }, (_, byte) => {
      const message = build(new Uint8Array(64).fill(byte));
      return this.#sizeOf({ clusterName: "c", incarnation: "i", message });
    });
    return sizes.indexOf(Math.max(...sizes));
  }

  #worstSize(build: Build, contentBytes: number): number {
    const messages = this.#fillers.map((fill) => build(fill(contentBytes)));
    return Math.max(...messages.map((message) => this.#sizeOf(withLongestIds(message))));
  }

  /** Returns Infinity if the envelope exceeds the codec's own limit by an unknown amount. */
  #sizeOf(envelope: Envelope): number {
    const { name, maxBytes = Infinity } = this.#codec;
    try {
      return this.#codec.encode(envelope).length;
    } catch (cause) {
      if (codeOf(cause) === "QUORATE_TOO_LARGE") {
        const sizeBytes = cause instanceof QuorateError ? Number(cause.details["sizeBytes"]) : 0;
        return sizeBytes > maxBytes ? sizeBytes : Infinity;
      }
      const { type } = envelope.message;
      throw new QuorateError({
        code: "QUORATE_OPTIONS_INVALID",
        message: `the codec "${name}" cannot encode a large ${type}: ${messageOf(cause)}`,
        hint: "correct the codec until it passes codecConformance of @quorate/conformance",
        cause,
      });
    }
  }
}
