// Spreading work over the event loop.

import { expect, test } from "vitest";
import { ownTurn } from "../../src/http/requests/body.ts";
import { FakeService } from "../support/fake-service.ts";

test("other work runs between two computations that were asked for at once", async () => {
  const order: string[] = [];
  const compute = async (name: string): Promise<void> => {
    await ownTurn();
    order.push(name);
    setImmediate(() => order.push(`after ${name}`));
  };
  await Promise.all([compute("first"), compute("second"), compute("third")]);
  expect(order).toEqual(["first", "after first", "second", "after second", "third"]);
});

test("large bodies that arrive together are processed in different turns", async () => {
  const service = new FakeService();
  const perTurn: number[] = [];
  let seen = 0;
  const sample = (): void => {
    perTurn.push(service.proposals - seen);
    seen = service.proposals;
    if (seen < 5) setImmediate(sample);
  };
  setImmediate(sample);
  const body = { value: "x".repeat(100_000) };
  await Promise.all(
    [1, 2, 3, 4, 5].map((key) => service.request("PUT", `/v1/registers/${key}`, { body })),
  );
  expect(Math.max(...perTurn)).toBe(1);
});
