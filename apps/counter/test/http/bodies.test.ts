// Bodies from which the routes can make no input for a command.

import { beforeEach, expect, test } from "vitest";
import { FakeService } from "../support/fake-service.ts";

let service: FakeService;
const increments = "/v1/counters/hits/increments";

beforeEach(() => {
  service = new FakeService();
});

test("an empty body is 400 where one is needed", async () => {
  const reply = await service.request("PUT", "/v1/registers/a", { body: "" });
  expect(reply).toMatchObject({
    status: 400,
    json: {
      code: "QUORATE_INPUT_INVALID",
      issues: [{ path: "value", message: "required field is missing" }],
    },
  });
});

test.each(["[]", "null", "1", '"x"'])("the body %s is 400: it must be an object", async (body) => {
  const reply = await service.request("POST", increments, { body });
  expect(reply).toMatchObject({ status: 400, json: { detail: "The body must be a JSON object." } });
});
