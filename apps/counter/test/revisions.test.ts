// A caller can keep the revision of a register through a restore. It must not match another value.

import { InstantState } from "@quorate/node/fixtures";
import { encodeCall, unwrap } from "@quorate/state/protocol";
import { expect, test } from "vitest";
import type { Written } from "../src/state/registers.ts";
import { serviceState } from "../src/state/service-state.ts";
import { FakeService } from "./support/fake-service.ts";

const NOW = Date.parse("2027-01-15T12:00Z");

/** Applies restores at these times to one backup, and returns the revision of the next write. */
async function revisionAfter(restores: readonly number[]): Promise<number> {
  const state = new InstantState(serviceState);
  const set = encodeCall({ path: "registers.set", input: { key: "k", value: 1 } });
  await state.runRequest(set);
  for (const restoredAt of restores) await state.restore(restoredAt);
  return (unwrap(await state.runRequest(set)) as Written).revision;
}

test.each([NOW, 0])(
  "a restore at time %i skips the revisions of a long lost history",
  async (time) => {
    expect((await revisionAfter([time])) - (await revisionAfter([]))).toBeGreaterThan(10 ** 12);
  },
);

test("a second restore of one backup skips the revisions of the first restore", async () => {
  expect((await revisionAfter([NOW + 1000])) - (await revisionAfter([NOW]))).toBeGreaterThanOrEqual(
    10 ** 6,
  );
});

test("two restores of a cluster that was itself restored use different revisions", async () => {
  const first = await revisionAfter([NOW, NOW + 1000]);
  const second = await revisionAfter([NOW, NOW + 2000]);
  expect(second - first).toBeGreaterThanOrEqual(10 ** 6);
});

test("revisions stay exact numbers and grow, even after a restore with a clock far ahead", async () => {
  const once = await revisionAfter([NOW * 100]);
  const twice = await revisionAfter([NOW * 100, NOW]);
  expect(twice).toBeGreaterThan(once + 10 ** 12);
  expect(twice).toBeLessThan(Number.MAX_SAFE_INTEGER);
});

test("the ETag of a register is a valid condition after a restore", async () => {
  const service = new FakeService();
  await service.state.restore(NOW);
  const put = (headers: Record<string, string>) =>
    service.request("PUT", "/v1/registers/k", { body: { value: 1 }, headers });
  const etag = (await put({})).headers.get("etag") ?? "";
  expect(etag).toMatch(/^"\d{16}"$/);
  expect((await put({ "if-match": etag })).status).toBe(200);
  expect((await put({ "if-match": etag })).status).toBe(412);
});
