// Defines the binary format for plain data, as written by `encoder.ts` and read by `decoder.ts`.
// It's a subset of MessagePack in which every value has exactly one encoding.
//
// We don't use a library because the log and the checksums depend on the exact bytes, so a
// dependency update must never change the nesting limit, string encoding or property order.
// msgpackr, which we use for messages between nodes, would also alter some values: it decodes the
// `__proto__` key as `__proto_`.

/**
 * The first byte of each encoded value. Integers from -32 to 127 are stored directly in this byte.
 */
export const tag = {
  /** The property count is added to this tag. */
  shortObject: 0x80,
  /** The item count is added to this tag. */
  shortArray: 0x90,
  /** The ASCII string's length is added to this tag. */
  shortString: 0xa0,
  nil: 0xc0,
  /** This byte is unused in standard MessagePack. */
  undefined: 0xc1,
  false: 0xc2,
  true: 0xc3,
  bytes: 0xc6,
  float64: 0xcb,
  int32: 0xd2,
  int64: 0xd3,
  string16: 0xda,
  string32: 0xdb,
  array32: 0xdd,
  object32: 0xdf,
  /** Bytes from this value upwards represent the integers -32 to -1. */
  negativeNumber: 0xe0,
} as const;

/** Objects and arrays with fewer entries than this use the short encoding. */
export const SHORT_COUNT_LIMIT = 16;

/** ASCII strings with fewer characters than this use the short encoding. */
export const SHORT_STRING_LIMIT = 32;
