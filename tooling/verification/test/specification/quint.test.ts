// Quint's traces and verdicts reach the comparison, and a planted mistake changes only a copy.
import { join } from "node:path";
import { Raft } from "@quorate/core";
import { expect, test } from "vitest";
import { copyWithMistake, importWithMistake } from "../../src/specification/planted.ts";
import { simulate } from "../../src/specification/quint.ts";

const folder = join(import.meta.dirname, "counter");
const simulation = { invariants: ["isEven", "isSmall"], seed: 1, runs: 1, steps: 1 };

test("a trace consists of plain values", () => {
  const { traces, violated } = simulate({ ...simulation, file: join(folder, "counter.qnt") });
  expect(violated).toEqual([]);
  expect(traces).toMatchObject([
    [{ counts: new Map([["a", 0]]) }, { counts: new Map([["a", 2]]) }],
  ]);
});

test("a simulation names the violated invariant", () => {
  using copy = copyWithMistake(folder, { file: "counter.qnt", correct: "+ 2", wrong: "+ 1" });
  const { violated } = simulate({ ...simulation, file: join(copy.path, "counter.qnt") });
  expect(violated).toEqual(["isEven"]);
});

test("a mistake in the code changes only the copy", async () => {
  const copy = await importWithMistake<{ Raft: typeof Raft }>(
    import.meta.resolve("@quorate/core"),
    {
      file: "packages/core/src/raft.ts",
      correct: 'return this.#server.role.name === "leader";',
      wrong: "return true;",
    },
  );
  const options = { id: "a", configuration: { voters: ["a"], learners: [] }, random: () => 0 };
  expect(new copy.Raft(options).isLeader).toBe(true);
  expect(new Raft(options).isLeader).toBe(false);
});
