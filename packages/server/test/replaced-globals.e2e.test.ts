// A host that uses Hono itself has replaced `Request` and `Response` before it imports this
// package.

import { getRequestListener } from "@hono/node-server";
import { expect, onTestFinished, test, vi } from "vitest";

test("a node responds in a host that has replaced the global classes", async () => {
  const { Request, Response } = Object.getOwnPropertyDescriptors(globalThis);
  onTestFinished(() => void Object.defineProperties(globalThis, { Request, Response }));
  const printError = vi.spyOn(console, "error");
  getRequestListener(() => undefined);
  const { serve } = await import("../src/index.ts");
  const { singleMember } = await import("./support/single-member.ts");
  await using service = await serve(await singleMember(), { http: 0 });
  const response = await fetch(`${service.url}/v1/read/counters/all`);
  expect(await response.json()).toHaveProperty("result");
  expect(printError).not.toHaveBeenCalled();
});
