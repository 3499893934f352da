// A mistake in the options must not copy the login of the broker into a log.

import { expect, test } from "vitest";
import { nats } from "../src/index.ts";

test.each<unknown>([
  "nats://app:hunter2@broker:4222",
  "app:hunter2@broker",
  "hunter2@broker:4222",
  { connection: "tls://hunter2@broker" },
  { servers: "nats://app:hunter2%@broker" },
])("%j is rejected without its password", (options) => {
  const message = expect.not.stringContaining("hunter2");
  expect(() => Reflect.apply(nats, undefined, [options])).toThrow(
    expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID", message }),
  );
});
