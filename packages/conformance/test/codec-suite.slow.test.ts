// Tests the codec suite itself: a correct codec passes, and each defect fails the test that forbids
// it. The codec is JSON that accepts only its own output.

import { isAscii, isUtf8 } from "node:buffer";
import { describe, expect, test } from "vitest";
import { type Codec, type Envelope, QuorateError } from "@quorate/contracts";
import { findMalformed } from "@quorate/contracts/internal";
import { codecConformance } from "../src/index.ts";
import { brokenLaws, collectLaws } from "./suite-runner.ts";

type Mistake =
  | "none"
  | "has version 0"
  | "forgets a reason"
  | "cuts numbers to 32 bits"
  | "writes into its last result"
  | "remembers a list with its whole message"
  | "returns its cached bytes"
  | "changes its input"
  | "reads the buffer around its input"
  | "returns a Buffer"
  | "throws errors without a code"
  | "throws a code instead of an error"
  | "accepts whatever can be parsed"
  | "accepts bytes after the end"
  | "has no limit"
  | "has a lower limit than it declares"
  | "pads text that is not ASCII";

const reject = (code: string): QuorateError =>
  new QuorateError({ code, message: code, hint: code });

class JsonCodec implements Codec {
  readonly name = "json";
  readonly version: number;
  readonly maxBytes: number;
  readonly #mistake: Mistake;
  readonly #maxBytes: number;
  readonly #shared = new Uint8Array(1_000_000);
  readonly #remembered: WeakMap<object, Uint8Array> = new WeakMap();

  constructor(mistake: Mistake, maxBytes = 8_000_000) {
    this.#mistake = mistake;
    this.maxBytes = maxBytes;
    this.#maxBytes = mistake === "has a lower limit than it declares" ? maxBytes / 8 : maxBytes;
    this.version = mistake === "has version 0" ? 0 : 1;
  }

  encode(envelope: Envelope): Uint8Array {
    const key = this.#keyOf(envelope);
    const known = key === undefined ? undefined : this.#remembered.get(key);
    if (known !== undefined) return known;
    const written = this.#write(envelope);
    if (written.length > this.#maxBytes && this.#mistake !== "has no limit") {
      throw reject("QUORATE_TOO_LARGE");
    }
    if (key !== undefined) this.#remembered.set(key, written);
    if (this.#mistake !== "writes into its last result") return written;
    this.#shared.set(written);
    return this.#shared.subarray(0, written.length);
  }

  decode(input: Uint8Array): Envelope {
    const bytes =
      this.#mistake === "reads the buffer around its input" ? new Uint8Array(input.buffer) : input;
    if (bytes.length > this.#maxBytes && this.#mistake !== "has no limit") {
      throw reject("QUORATE_DECODE_FAILED");
    }
    try {
      const envelope = this.#read(bytes);
      if (this.#mistake === "changes its input") input.fill(0, 0, 1);
      return envelope;
    } catch (error) {
      if (this.#mistake === "throws a code instead of an error") {
        throw reject("QUORATE_DECODE_FAILED").code;
      }
      throw this.#mistake === "throws errors without a code"
        ? error
        : reject("QUORATE_DECODE_FAILED");
    }
  }

  #keyOf({ message }: Envelope): object | undefined {
    if (message.type !== "appendRequest") return undefined;
    if (this.#mistake === "remembers a list with its whole message") return message.entries;
    return this.#mistake === "returns its cached bytes" ? message.entries : undefined;
  }

  #write(envelope: Envelope): Uint8Array {
    const mistake = this.#mistake;
    const text = JSON.stringify(envelope, function (this: Record<string, unknown>, key, value) {
      // `value` is the result of `toJSON` for a `Buffer`.
      const data = this[key];
      if (data instanceof Uint8Array) {
        const isPadded = mistake === "pads text that is not ASCII" && isWideText(data);
        return {
          base64: Buffer.from(data).toString("base64") + " ".repeat(isPadded ? data.length : 0),
        };
      }
      if (key === "reason" && mistake === "forgets a reason") return undefined;
      return typeof value === "number" && mistake === "cuts numbers to 32 bits"
        ? value >>> 0
        : value;
    });
    return new TextEncoder().encode(text);
  }

  #read(bytes: Uint8Array): Envelope {
    const text = new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    const whole =
      this.#mistake === "accepts bytes after the end"
        ? text.slice(0, text.lastIndexOf("}") + 1)
        : text;
    const envelope = JSON.parse(whole, (_key, value: { readonly base64?: string } | null) => {
      if (typeof value?.base64 !== "string") return value;
      const data = Buffer.from(value.base64, "base64");
      return this.#mistake === "returns a Buffer" ? data : new Uint8Array(data);
    }) as Envelope;
    if (this.#mistake === "accepts whatever can be parsed") return envelope;
    const isCanonical = Buffer.from(this.#write(envelope)).equals(new TextEncoder().encode(whole));
    if (!isCanonical || findMalformed(envelope) !== undefined) {
      throw reject("QUORATE_DECODE_FAILED");
    }
    return envelope;
  }
}

function isWideText(bytes: Uint8Array): boolean {
  return isUtf8(bytes) && !isAscii(bytes);
}

function lawsOf(mistake: Mistake): ReturnType<typeof collectLaws> {
  return collectLaws((framework) =>
    codecConformance(framework, {
      name: "json",
      makeCodec: () => new JsonCodec(mistake),
      makeLimited: (maxBytes) => new JsonCodec(mistake, maxBytes),
      runs: 50,
    }),
  );
}

describe("the codec suite", () => {
  test("passes a correct codec", async () => {
    expect(await brokenLaws(lawsOf("none"))).toEqual([]);
  });

  test.each<{ mistake: Mistake; law: string }>([
    { mistake: "has version 0", law: "has a name and a version of at least 1" },
    { mistake: "forgets a reason", law: "round-trips every message type" },
    { mistake: "cuts numbers to 32 bits", law: "round-trips random messages" },
    {
      mistake: "writes into its last result",
      law: "doesn't overwrite bytes that it has already returned",
    },
    {
      mistake: "remembers a list with its whole message",
      law: "encodes the same entries correctly for several different peers",
    },
    {
      mistake: "returns its cached bytes",
      law: "isn't affected if the caller overwrites the encoded bytes",
    },
    {
      mistake: "changes its input",
      law: "decode() doesn't modify its input, and returns the same result when called again",
    },
    {
      mistake: "reads the buffer around its input",
      law: "decodes a view into a larger buffer",
    },
    { mistake: "returns a Buffer", law: "decodes entry data as a plain Uint8Array" },
    { mistake: "throws errors without a code", law: "rejects empty input" },
    { mistake: "throws a code instead of an error", law: "rejects empty input" },
    { mistake: "throws errors without a code", law: "rejects a message truncated at any byte" },
    { mistake: "accepts bytes after the end", law: "rejects trailing bytes" },
    {
      mistake: "accepts whatever can be parsed",
      law: "either rejects a message with a flipped bit or decodes it to a well-formed message",
    },
    {
      mistake: "throws errors without a code",
      law: "either rejects random bytes or decodes them to a well-formed message",
    },
    {
      mistake: "throws errors without a code",
      law: "rejects a valid prefix followed by a long run of one byte, however deeply it nests",
    },
    { mistake: "has no limit", law: "rejects oversized messages when encoding and decoding" },
    {
      mistake: "has a lower limit than it declares",
      law: "round-trips the largest messages a node can send with the default limits",
    },
    {
      mistake: "pads text that is not ASCII",
      law: "never exceeds the message sizes that a node measures at startup",
    },
  ])("catches a codec that $mistake ($law)", async ({ mistake, law }) => {
    expect(await brokenLaws(lawsOf(mistake), law)).toEqual([law]);
  });
});
