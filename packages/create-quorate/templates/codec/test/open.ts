// Creates the codec for the conformance suite. The suite also imports this module in a child
// process to decode the test messages, so don't declare any tests here.

import { textCodec } from "../src/index.ts";

export const module = import.meta.url;

export function makeCodec() {
  return textCodec();
}
