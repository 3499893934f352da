// An open inspector only counts as a debugger while a client is connected to it.

import { expect, test } from "vitest";
import { hasConnectionOn } from "../../src/hangs/debugger.ts";

const HEADER = "  sl  local_address rem_address   st tx_queue rx_queue";

test.for([
  ["a client", "0100007F:240D 0100007F:C350 01", true],
  ["an IPv6 client", `${"0".repeat(32)}:240D ${"0".repeat(32)}:C350 01`, true],
  ["only a listener", "0100007F:240D 00000000:0000 0A", false],
  ["a client that has left", "0100007F:240D 0100007F:C350 06", false],
  ["a connection to another host's inspector", "0100007F:C350 0200007F:240D 01", false],
] as const)("a socket table with %s", ([, socket, expected]) => {
  const table = `${HEADER}\n   0: ${socket} 00000000:00000000\n`;

  expect(hasConnectionOn(9229, table)).toBe(expected);
});
