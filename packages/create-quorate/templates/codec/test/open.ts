// Creates the codec for the suite. The suite imports this module in a child process too, which
// reads the messages of the tests. So it declares no tests.

import { textCodec } from "../src/index.ts";

export const module = import.meta.url;

export function makeCodec() {
  return textCodec();
}
