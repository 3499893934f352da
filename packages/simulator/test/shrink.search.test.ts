// A failed run is shrunk, and can be repeated as a test and from a file.
import { describe, expect, test } from "vitest";
import { noFaults, registers, Registers, simulate, SimulationFailure } from "../src/index.ts";
import { parseScenario, scenarioText } from "../src/run/scenario.ts";

/** Ignores snapshots, so its state is wrong after a restore. */
class Forgetful extends Registers {
  override async restore(): Promise<void> {
    // Ignores the snapshot.
  }
}

async function failureOf(run: Promise<unknown>): Promise<SimulationFailure> {
  const error = await run.catch((reason: unknown) => reason);
  if (error instanceof SimulationFailure) return error;
  throw new Error("the run did not fail", { cause: error });
}

const options = {
  nodes: 3,
  snapshots: { everyEntries: 5, retainEntries: 0 },
  faults: { crash: 30, loss: 0.1, partition: 10, pause: 10 },
  ...registers(),
  stateMachine: (): Registers => new Forgetful(),
} as const;

describe("a run", () => {
  test("gives the same trace when it follows its own script", async () => {
    const drawn = await simulate({ seed: 41, nodes: 5, faults: "all", ...registers() });
    expect(drawn.script.length).toBeGreaterThan(5);
    const followed = await simulate({ ...drawn.settings, script: drawn.script, ...registers() });
    expect(followed.traceHash).toBe(drawn.traceHash);
  });
});

describe("a failure", () => {
  test("comes with a smaller run that violates the same property", async () => {
    const failure = await failureOf(simulate({ seed: 28, ...options }));
    const { shrunk, script } = failure;
    expect(shrunk?.script?.length).toBeLessThan(script.length);
    expect(shrunk?.faults).toEqual(noFaults);
    const again = await failureOf(simulate({ ...options, ...shrunk, seed: 28, shrinkRuns: 0 }));
    expect(again.property).toBe(failure.property);
    expect(again.shrunk).toBeUndefined();
  });

  test("prints the smaller run as a call and as a file", async () => {
    const failure = await failureOf(simulate({ seed: 5, ...options }));
    expect(failure.message).toContain("A smaller run");
    expect(failure.message).toContain("  script: [");
    const [line = ""] = failure.message.split("\n").filter((each) => each.startsWith('{"version"'));
    expect(parseScenario(line)).toEqual(failure.shrunk);
  });

  test("is not shrunk with shrinkRuns: 0", async () => {
    const failure = await failureOf(simulate({ seed: 5, shrinkRuns: 0, ...options }));
    expect(failure.shrunk).toBeUndefined();
  });
});

describe("a scenario", () => {
  test.each([
    { text: "rain", words: "invalid scenario: SyntaxError" },
    { text: "{}", words: "invalid scenario: expected" },
    { text: '{"version":2,"settings":{}}', words: "version 2" },
    { text: '{"version":1,"settings":{}}', words: "`settings.seed` is missing" },
  ])("is rejected if it is invalid: $text", ({ text, words }) => {
    expect(() => parseScenario(text)).toThrow(words);
  });

  test("is unchanged after a round trip through a file", async () => {
    const { settings } = await simulate({ seed: 3, durationMs: 100, ...registers() });
    expect(parseScenario(scenarioText(settings))).toEqual(settings);
  });
});
