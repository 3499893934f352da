// The numbers that a caller gives to its calls.
import { expect, test } from "vitest";
import { CallerSession } from "../src/internal.ts";

test("a session numbers calls until too many wait for the oldest one", () => {
  const session = new CallerSession({ session: 1, secret: "s", maxInFlight: 2, timeoutMs: 1 });
  expect([session.next(), session.next()]).toMatchObject([{ sequence: 1 }, { sequence: 2 }]);
  session.settle(2);
  expect(session.next()).toBeUndefined();
  session.settle(1);
  expect(session.next()).toMatchObject({ sequence: 3, acknowledgedBelow: 3 });
});
