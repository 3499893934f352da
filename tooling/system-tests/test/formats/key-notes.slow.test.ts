// Retries the HTTP requests that an earlier release stored with key notes.
//
// Each place has a JSON request, a form, a call that was refused because the state was full, and a
// request whose first result lasts for a day although its second expires within three seconds.

import { join } from "node:path";
import { serve } from "@quorate/server";
import { start } from "quorate";
import { describe, expect, onTestFinished, test } from "vitest";
import { shop, shopRoutes } from "./programs.ts";
import { copySample, logger, places, recordedWith } from "./samples.ts";

const recorded = recordedWith("format-4", "key-notes") as Record<string, unknown>;

async function open() {
  const data = join(copySample("format-4", "key-notes"), "data");
  const node = await start({ cluster: "shop", state: { shop }, data, logger });
  const service = await serve(node, { routes: shopRoutes, access: "open" });
  onTestFinished(() => service.close());
  await node.ready();
  const post = async (key: string, body: object, query = "a=1&b=2") => {
    const isForm = body instanceof FormData;
    const headers = {
      "idempotency-key": key,
      ...(!isForm && { "content-type": "application/json" }),
    };
    const init = { method: "POST", headers, body: isForm ? body : JSON.stringify(body) };
    const response = await service.handle(new Request(`http://shop/orders/${key}?${query}`, init));
    return response.json();
  };
  return { node, post };
}

describe.each(places)("for a key in the %s", (place) => {
  const items = ["tea", "cake"];

  test("a retry is replayed, and a different request is refused", async () => {
    const { post } = await open();
    const form = new FormData();
    for (const item of items) form.append("items", item);
    form.append("note", new File(["hello"], "note.txt"));
    const key = `${place}-json`;
    const reused = { code: "QUORATE_KEY_REUSED" };

    expect(await post(key, { gift: true, items })).toEqual(recorded[key]);
    expect(await post(`${place}-form`, form)).toEqual(recorded[`${place}-form`]);
    expect(await post(key, { gift: false, items })).toMatchObject(reused);
    expect(await post(key, { gift: true, items }, "a=2")).toMatchObject(reused);
  });

  test("a refused call runs", async () => {
    const { node } = await open();
    await node.call.shop.enqueue(place, { idempotencyKey: `${place}-refused` });
    expect(await node.read.shop.all()).toMatchObject({ outbox: [[place, "receipt"]] });
  });
});

test("a request's first result expires along with its second", async () => {
  const { node, post } = await open();
  await expect.poll(() => node.machine.size().idempotencyKeys, { timeout: 20_000 }).toBe(10);

  for (const place of places) {
    const again = await post(`${place}-split`, { items: ["tea", "cake"] });
    expect(again).toMatchObject({ code: "DUPLICATE_ORDER", id: `${place}-split/tea` });
  }
});
