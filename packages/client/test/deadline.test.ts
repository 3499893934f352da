// The outcome of a command that reaches its deadline.
import { QuorateError } from "@quorate/contracts";
import { VirtualClock } from "@quorate/memory";
import { encodeFailure } from "@quorate/state/protocol";
import { expect, test } from "vitest";
import { connect } from "../src/index.ts";
import { contentType } from "../src/protocol/index.ts";

type Shop = {
  readonly sales: { readonly commands: { readonly add: () => void }; readonly queries: {} };
};

/** Without the cluster id, the client would send only the query that asks for it. */
const cluster = { endpoints: ["http://a"], clusterId: "5f0c2a9e41d7b386" };
const RESPONSE_MS = 30;

test.each([300, 1000, 3000])(
  "a command that every node has rejected ends without an effect after %i ms, whatever its pauses",
  async (timeoutMs) => {
    for (let step = 0; step < 20; step++) {
      const clock = new VirtualClock();
      const noLeader = new QuorateError({ code: "QUORATE_NO_LEADER", message: "no leader" });
      const fetch = async () => {
        await new Promise<void>((resolve) => clock.schedule(clock.now() + RESPONSE_MS, resolve));
        const headers = { "content-type": contentType };
        return new Response(new Uint8Array(encodeFailure(noLeader)), { headers });
      };
      const random = () => step / 20;
      const client = connect<Shop>({ ...cluster, fetch, clock, random, timeoutMs });

      const calling = client.call.sales.add(undefined, { idempotencyKey: "sale" });

      await expect(clock.settle(calling)).rejects.toMatchObject({
        code: "QUORATE_NO_LEADER",
        outcome: "none",
      });
    }
  },
);
