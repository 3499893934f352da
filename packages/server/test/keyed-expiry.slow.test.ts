// The results of a request's calls expire together, whichever nodes its attempts arrive on.

import { startNode } from "@quorate/node";
import { describe, expect, onTestFinished, test } from "vitest";
import { callersOf, Hono } from "../src/http/index.ts";
import { serve } from "../src/index.ts";
import { replyOf } from "./support/fake-service.ts";
import type { StartService } from "./support/sample-service.ts";
import { sampleState } from "./support/sample-state.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

const { call } = callersOf(sampleState);
/** Keys are deleted after one and a half windows. */
const KEPT_MS = 6000;
const FORWARDED_WITH_KEYS = 0x09;

class Bank extends VirtualCluster {
  /** Runs between the debit and the credit of the next transfer. */
  pause: (() => Promise<unknown>) | undefined;

  readonly #routes = new Hono().post("/transfers/:id", async (c) => {
    const { pause } = this;
    this.pause = undefined;
    await call.counters.add({ name: "debits", by: 1 }, c);
    await pause?.();
    await call.counters.add({ name: "credits", by: 1 }, c);
    return c.json({});
  });

  override readonly startService: StartService = async ({ access: _open, ...options }) => {
    const node = await startNode({ ...options, state: sampleState });
    const authorize = { identify: () => ({ id: "ann" }), allow: () => true };
    return { ...(await serve(node, { access: "open", authorize, routes: this.#routes })), node };
  };

  transfer(id: string, path = "/transfers/1") {
    const init = { method: "POST", headers: { "idempotency-key": "k" } };
    const request = new Request(`http://${id}.test${path}`, init);
    return Promise.resolve(this.service(id).handle(request)).then(replyOf);
  }

  pauseFor(ms: number): void {
    this.pause = () => new Promise<void>((end) => this.clock.schedule(this.clock.now() + ms, end));
  }

  books() {
    const { get } = this.service("n2").node.read.counters;
    return this.settle(Promise.all([get("debits"), get("credits")]));
  }
}

async function startBank(stateLimits: object = { keyWindowMs: 4000 }): Promise<Bank> {
  const bank = await Bank.start({ stateLimits });
  onTestFinished(() => bank[Symbol.asyncDispose]());
  return bank;
}

describe.each(["n1", "n2"])("with a first attempt on %s", (id) => {
  test("a slow request runs again as a whole once its first result has expired", async () => {
    const bank = await startBank();
    bank.pauseFor(4000);
    await bank.settle(bank.transfer(id));
    await bank.lead("n3");
    await bank.clock.run(KEPT_MS - 2000);

    expect(await bank.settle(bank.transfer("n2"))).toMatchObject({ status: 200 });
    expect(await bank.books()).toEqual([2, 2]);
  });

  test("a request runs again as a whole once a later, shorter-lived result has expired", async () => {
    // The debit's key fills the share for long-lived keys.
    const bank = await startBank({ keyWindowMs: 4000, maxKeyWindowMs: 1e6, maxResultBytes: 4500 });
    await bank.settle(bank.transfer(id));
    await bank.clock.run(KEPT_MS + 2000);

    expect(await bank.settle(bank.transfer("n3"))).toMatchObject({ status: 200 });
    expect(await bank.books()).toEqual([2, 2]);
  });

  test("a retry is refused if the results expire between its calls", async () => {
    const bank = await startBank();
    await bank.settle(bank.transfer(id));
    await bank.clock.run(KEPT_MS - 1000);
    // Let the nodes learn the time, so that the retry is known to have begun after the window.
    await bank.write();
    await bank.clock.run(200);
    bank.pauseFor(3000);

    const retry = await bank.settle(bank.transfer(id));

    expect(retry.json).toMatchObject({ code: "QUORATE_RESULT_DISCARDED", outcome: "unknown" });
    expect(await bank.books()).toEqual([1, 1]);
  });

  test("a retry finishes a request that's still running, and another request is refused", async () => {
    const bank = await startBank();
    bank.pauseFor(2000);
    const first = bank.transfer(id);
    await bank.clock.run(200);
    await bank.lead("n3");

    expect(await bank.settle(bank.transfer("n2", "/transfers/2"))).toMatchObject({ status: 422 });
    expect(await bank.settle(bank.transfer("n2"))).toMatchObject({ status: 200 });
    expect(await bank.settle(first)).toMatchObject({ status: 200 });
    expect(await bank.books()).toEqual([1, 1]);
  });
});

test("a follower forwards keyed calls to a leader from before origins were forwarded", async () => {
  const bank = await startBank();
  Reflect.deleteProperty(bank.service("n1").node.peerHandlers, FORWARDED_WITH_KEYS);

  expect(await bank.settle(bank.transfer("n2"))).toMatchObject({ status: 200 });
  await bank.lead("n3");
  expect(await bank.settle(bank.transfer("n2"))).toMatchObject({ status: 200 });
  expect(await bank.books()).toEqual([1, 1]);
});
