// Test processes that run at the same time never get the same port.
import { expect, test } from "vitest";
import { findFreePorts } from "../src/ports.ts";
import { run } from "../src/processes.ts";

test("another process skips a port that we were given, even if nothing listens on it", async () => {
  const [ours = 0] = await findFreePorts(1);
  const program = `
    import { findFreePorts } from ${JSON.stringify(import.meta.resolve("../src/ports.ts"))};
    const { random } = Math;
    const firstChoices = [(${ours} - 15_000 + 0.5) / 17_000];
    Math.random = () => firstChoices.pop() ?? random();
    console.log(JSON.stringify(await findFreePorts(1)));`;

  const output = await run([process.execPath, "--input-type=module", "--eval", program]);

  expect(JSON.parse(output)).toEqual([expect.toSatisfy((port) => port !== ours)]);
});
