// Tests the leader's RPCs to its partner over a link that drops messages.
import { expect, test } from "vitest";
import { encodeJson } from "../../src/messaging/json.ts";
import { Partner } from "../../src/witness/partner.ts";

function partnerThatMisses(lostCalls: number): Partner {
  let calls = 0;
  const call = async () => {
    calls += 1;
    if (calls <= lostCalls) throw new Error("no response");
    return encodeJson({ names: ["open"] });
  };
  return new Partner("n2", { call }, new AbortController().signal);
}

test("a lost call is retried", async () => {
  expect(await partnerThatMisses(2).list("")).toEqual(["open"]);
});

test("a partner that misses three calls is treated as silent", async () => {
  await expect(partnerThatMisses(3).list("")).rejects.toMatchObject({ reason: "silent" });
});
