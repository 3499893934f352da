// Without a browser, the browser tests are skipped on a contributor's machine, and the run fails in
// CI.
import { afterEach, describe, expect, test, vi } from "vitest";
import { setup } from "../src/provide-chromium.ts";

afterEach(() => vi.unstubAllEnvs());

describe("without a browser that starts", () => {
  test("the reason for skipping the tests is set in the environment", async () => {
    vi.stubEnv("CI", "");
    vi.stubEnv("CHROMIUM", "/nowhere/chromium");
    vi.stubEnv("QUORATE_CHROMIUM_MISSING", "");
    await setup();
    expect(process.env["QUORATE_CHROMIUM_MISSING"]).toContain("no browser is available");
  });

  test("a run in CI fails and says what to do", async () => {
    vi.stubEnv("CI", "true");
    vi.stubEnv("CHROMIUM", "/nowhere/chromium");
    await expect(setup()).rejects.toThrow("set CHROMIUM to");
  });
});
