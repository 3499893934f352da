// Sizes are printed in the largest unit that fits.

import { expect, test } from "vitest";
import { bytesText } from "../../src/internal/bytes-text.ts";

test.each([
  [0, "0 bytes"],
  [1, "1 byte"],
  [1023, "1023 bytes"],
  [1024, "1.0 KiB"],
  [2 ** 20 - 1, "1.0 MiB"],
  [5 * 2 ** 30, "5.0 GiB"],
  [2 ** 51, "2048.0 TiB"],
])("%i bytes are printed as %s", (bytes, text) => {
  expect(bytesText(bytes)).toBe(text);
});
