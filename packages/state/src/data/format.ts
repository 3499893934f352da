// The bytes of plain data, as `encoder.ts` writes them and `decoder.ts` reads them. The format is a
// subset of MessagePack in which each value has only one form.
//
// No library is used, because the log and the checksums depend on the exact bytes. The limit on
// nesting, the encoding of strings and the order of properties must never change with an update.
// msgpackr, which encodes the messages between nodes, would also change values: it reads the key
// `__proto__` as `__proto_`.

/** The first byte of a value. A whole number from -32 to 127 is its own first byte. */
export const tag = {
  /** The number of properties is added to this tag. */
  shortObject: 0x80,
  /** The number of items is added to this tag. */
  shortArray: 0x90,
  /** The length of the ASCII string is added to this tag. */
  shortString: 0xa0,
  nil: 0xc0,
  /** MessagePack does not use this byte. */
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
  /** The bytes from this value on are the numbers -32 to -1. */
  negativeNumber: 0xe0,
} as const;

/** A short object or array has fewer properties or items than this. */
export const SHORT_COUNT_LIMIT = 16;

/** A short string has fewer characters than this, and all of them are ASCII. */
export const SHORT_STRING_LIMIT = 32;
