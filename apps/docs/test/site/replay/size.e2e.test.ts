// The replay is small, and no other page pays for the simulator.
import { gzipSync } from "node:zlib";
import { expect } from "vitest";
import { browserTest, openPage, type Page } from "../browser.ts";

/** A text that only the simulator contains. */
const simulatorText = "ms after the last fault";

/** Opens a path, and returns the scripts that it loads until `use` has ended. */
async function scriptsOf(path: string, use?: (page: Page) => Promise<void>): Promise<string[]> {
  const page = await openPage("about:blank");
  const addresses = new Set<string>();
  page.on("request", (request) => addresses.add(request.url()));
  await page.goto(path);
  await use?.(page);
  const scripts = [...addresses].filter((address) => address.endsWith(".js"));
  return Promise.all(scripts.map(async (address) => (await fetch(address)).text()));
}

browserTest("the scripts of page and worker are at most 120 kB, compressed", async () => {
  const scripts = await scriptsOf("/playground/replay/", async (page) => {
    await page.getByRole("button", { name: "A first election" }).click();
    await page.getByText("Every property held").waitFor();
  });
  expect(scripts.filter((script) => script.includes(simulatorText))).toHaveLength(1);
  // Only a development build contains the paths of the sources.
  expect(scripts.some((script) => script.includes("src/views/ring.tsx"))).toBe(false);
  const sizeBytes = scripts.reduce((sum, script) => sum + gzipSync(script).byteLength, 0);
  expect(sizeBytes).toBeLessThan(120_000);
});

for (const path of ["/", "/playground/"]) {
  browserTest(`${path} does not load the simulator`, async () => {
    const scripts = await scriptsOf(path);
    expect(scripts.filter((script) => script.includes(simulatorText))).toHaveLength(0);
  });
}
