// A large body that's full of mistakes is refused without working through all of them.

import { Hono, validateJson } from "@quorate/server/http";
import { FakeService as General } from "@quorate/server/fixtures";
import * as v from "valibot";
import { expect, test, vi } from "vitest";
import { definition } from "../../src/definition.ts";
import { FakeService } from "../support/fake-service.ts";

const list = Array.from({ length: 10_000 }, () => 1);
const unknown = Object.fromEntries(list.map((value, at) => [`k${at}`, value]));

test("`validateJson` stops after the first few problems", async () => {
  const reject = vi.fn<() => boolean>(() => false);
  const validator = validateJson({ list: v.array(v.custom(reject)) });
  const routes = new Hono().post("/own", validator, (c) => c.json({}));
  const service = new General({}, { ...definition, routes });
  const reply = await service.request("POST", "/own", { body: { list } });
  expect(reply).toMatchObject({
    status: 400,
    json: { detail: expect.stringContaining("list[0]") },
  });
  expect(reject.mock.calls.length).toBeLessThan(100);
});

test.each([
  ["POST", "/v1/counters/hits/increments", unknown],
  ["PUT", "/v1/registers/a", unknown],
  ["POST", "/v1/batch", { writes: [{ type: "put", ...unknown }] }],
])("%s %s refuses thousands of fields before calling a command", async (method, path, body) => {
  const reply = await new FakeService().request(method, path, { body });
  const detail = expect.stringContaining("too many unknown fields");
  expect(reply).toMatchObject({ status: 400, json: { code: "QUORATE_REQUEST_INVALID", detail } });
});
