// HTTP requests are only tracked while a migration turn can happen.

import { channel } from "node:diagnostics_channel";
import { expect, test } from "vitest";
import { currentOrigin, setMayMigrate } from "../src/origin.ts";

const requests = channel("http.server.request.start");

test("requests are tracked until no node needs it, and again after a takeover", () => {
  const [first, second] = [{}, {}];
  expect(requests.hasSubscribers).toBe(true);
  setMayMigrate(first, true);
  setMayMigrate(second, false);
  expect(requests.hasSubscribers).toBe(true);

  setMayMigrate(first, false);
  expect(requests.hasSubscribers).toBe(false);
  expect(currentOrigin().isRequest).toBe(false);

  setMayMigrate(first, true);
  requests.publish({});
  expect(currentOrigin().isRequest).toBe(true);
});
