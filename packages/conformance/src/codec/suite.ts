// The conformance suite for `Codec` adapters.

import type { Codec } from "@quorate/contracts";
import { type Check, declareSuite, type TestFramework } from "../harness.ts";
import { listManualChecks } from "../manual-checks.ts";
import { declareBuffers } from "./buffers.ts";
import { declareNetwork } from "./network.ts";
import { declareRejections } from "./rejections.ts";
import { declareRoundTrips } from "./round-trips.ts";
import { type CodecConformance, codecSuite } from "./session.ts";
import { declareSizes } from "./sizes.ts";

export type { CodecConformance };

/**
 * Registers the tests that every `Codec` must pass.
 *
 * @example
 * codecConformance({ describe, test }, {
 *   name: "my codec",
 *   makeCodec: () => myCodec(),
 *   makeLimited: (maxBytes) => myCodec({ maxBytes }),
 * });
 */
export function codecConformance(framework: TestFramework, options: CodecConformance): void {
  const inSession = (check: Check<Codec>) => check(options.makeCodec());
  declareSuite(framework, { port: "codec", options, inSession }, (general) => {
    const suite = codecSuite(general);
    declareRoundTrips(suite);
    declareNetwork(suite);
    declareBuffers(suite);
    declareRejections(suite);
    declareSizes(suite);
    listManualChecks(general, "codec");
  });
}
