// A full counter rejects every call, so rethrowing a rejection has to be cheap.
import { expect, onTestFinished, test, vi } from "vitest";
import { QuorateError } from "../../src/errors.ts";
import { rethrowAtCaller } from "../../src/internal/caller-stack.ts";

test("a rejection's stack trace isn't formatted until it's read", async () => {
  const format = vi.spyOn(Error, "prepareStackTrace");
  onTestFinished(() => format.mockRestore());
  const error = new QuorateError({ code: "FULL", message: "full", details: { rejection: {} } });

  const thrown = await Promise.reject(error)
    .catch(rethrowAtCaller)
    .catch((reason: unknown) => reason);

  expect(format).not.toHaveBeenCalled();
  expect(thrown).toHaveProperty("stack", expect.stringContaining("full"));
  expect(format).toHaveBeenCalledOnce();
});
