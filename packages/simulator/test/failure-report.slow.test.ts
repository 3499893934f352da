// The report for a defective state machine: the property, the finding, and a call that repeats the
// run.
import { describe, expect, test } from "vitest";
import { Registers, registers, simulate, SimulationFailure } from "../src/index.ts";

async function failureWith(
  stateMachine: () => Registers,
  options: Partial<Parameters<typeof simulate>[0]>,
): Promise<SimulationFailure> {
  const run = simulate({ seed: 1, shrinkRuns: 0, ...options, ...registers(), stateMachine });
  const error: unknown = await run.catch((reason: unknown) => reason);
  if (error instanceof SimulationFailure) return error;
  throw new Error("a SimulationFailure was expected", { cause: error });
}

/** Its results depend on the number of calls in this process, so they differ after a restart. */
class Forgetful extends Registers {
  #applied = 0;

  override apply(batch: Parameters<Registers["apply"]>[0]): ReturnType<Registers["apply"]> {
    return super
      .apply(batch)
      .map((result) => ({ changed: result.changed && ++this.#applied + Forgetful.started < 40 }));
  }

  static started = 0;
}

class Throwing extends Registers {
  override apply(): never {
    throw new Error("no such command");
  }
}

class ThrowingOnRestore extends Registers {
  override restore(): never {
    throw new Error("no such snapshot");
  }
}

class Shallow extends Registers {
  override async restore(): Promise<void> {
    // Ignores the snapshot.
  }
}

describe("a failed run explains itself", () => {
  test("a state machine that throws when it is restored is reported with its error message", async () => {
    const snapshots = { everyEntries: 5, retainEntries: 0 };
    const failure = await failureWith(() => new ThrowingOnRestore(), {
      faults: { crash: 60 },
      snapshots,
    });
    expect(failure.property).toBe("unexpected stop");
    expect(failure.finding).toContain("no such snapshot");
  });

  test("a state machine that depends on more than its commands is found by its results", async () => {
    Forgetful.started = 0;
    const stateMachine = (): Registers => {
      Forgetful.started += 1;
      return new Forgetful();
    };
    const failure = await failureWith(stateMachine, { faults: { crash: 60 }, thinkMs: 20 });
    expect(failure.property).toBe("same results");
    expect(failure.code).toBe("QUORATE_SIMULATION_FAILED");
  });

  test("a state machine that throws is reported with its message, the command and the stack", async () => {
    const failure = await failureWith(() => new Throwing(), { faults: "none" });
    expect(failure.property).toBe("unexpected stop");
    expect(failure.finding).toMatch(/no such command; .* command at index \d+ \(".+"\)/);
    expect(failure.finding).toContain("failure-report.slow.test.ts");
  });

  test("a state machine that cannot be restored from its snapshot is found", async () => {
    const failure = await failureWith(() => new Shallow(), { faults: "none" });
    expect(failure.property).toBe("snapshots");
  });

  test("the message holds the seed, the latest events and a call with everything that the seed had chosen", async () => {
    const failure = await failureWith(() => new Throwing(), { seed: 77, nodes: 3 });
    expect(failure.message).toContain("seed 77");
    expect(failure.message).toContain("await simulate({\n  seed: 77,\n  nodes: 3,");
    expect(failure.message).toMatch(/faults: \{ .*\d.* \},/);
    expect(failure.message).toMatch(/\d+\.\d{3} ms {2}\w+/);
    expect(failure.trace.length).toBeGreaterThan(25);
  });

  test.each([
    {
      option: { stateMachine: {} as () => Registers },
      words: "stateMachine must be a function, not an object.",
    },
    { option: { nodes: 10 }, words: /`nodes` .* 1 to 9, but got 10/ },
    { option: { seed: 0.5 }, words: /`seed` .* safe integer, but got 0\.5/ },
    { option: { faults: { loss: 2 } }, words: /`faults\.loss` .* 0 to 0\.9, but got 2/ },
    {
      option: { faults: { crashes: 5 } as object },
      words: /`faults` .*"swarm", "all", "none".* got \{"crashes":5\}/,
    },
    { option: { faults: "swam" as "swarm" }, words: /`faults` .* got "swam"/ },
    { option: { faults: true as unknown as "all" }, words: /`faults` .* got true/ },
    { option: { maxMessageBytes: 10 }, words: /`maxMessageBytes` .* got 10/ },
    { option: { script: "rain" as unknown as [] }, words: /`script` must be an array/ },
    {
      option: { script: [{ fault: "rain", atMs: 1 }] as unknown as [] },
      words: /`script` .* got \{"fault":"rain","atMs":1\}/,
    },
    {
      option: { script: [{ fault: "loss", atMs: 1 }] as unknown as [] },
      words: /`script` .* got \{"fault":"loss"/,
    },
    {
      option: { script: [{ fault: "crash", node: "n1" }] as unknown as [] },
      words: /`script` .* got \{"fault":"crash"/,
    },
  ])("an invalid option is rejected: $words", async ({ option, words }) => {
    await expect(simulate({ seed: 1, ...registers(), ...option })).rejects.toThrow(words);
  });
});
