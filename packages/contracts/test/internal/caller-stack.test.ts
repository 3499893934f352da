// A full counter rejects every call, so rethrowing a rejection has to be cheap.
import { expect, onTestFinished, test, vi } from "vitest";
import { QuorateError } from "../../src/errors.ts";
import { rethrowAtCaller, withoutStack } from "../../src/internal/caller-stack.ts";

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

test("an error without a stack trace gets its caller's, and other errors keep theirs", async () => {
  const fields = { code: "FULL", message: "full", details: { rejection: {} } };
  const error = withoutStack(() => new QuorateError(fields));
  expect(error.stack).toBe("QuorateError: full");
  expect(new QuorateError(fields).stack).toContain("caller-stack.test.ts");

  async function checkout() {
    await Promise.reject(error).catch(rethrowAtCaller);
  }
  await expect(checkout()).rejects.toHaveProperty("stack", expect.stringContaining("checkout"));
});
