// Uses the real time limit, so the loop runs for two seconds.
import { defineState } from "@quorate/state";
import { expect, test } from "vitest";
import { vmTimeLimit } from "../../../src/calls/poison-guard/time-limit.ts";
import { add, bank, ScriptedLog } from "../../support/scripted-log.ts";

const retry = { key: "k", isRetry: true };

test("an endless loop in a retry is ended and undone, and the other calls take effect", async () => {
  const looping = defineState({
    ...bank,
    commands: {
      ...bank.commands,
      loop({ numbers }) {
        for (;;) numbers.set("n", 1000);
      },
    },
  });
  const log = new ScriptedLog();
  const leader = await log.addLeader({ state: { bank: looping }, timeLimit: vmTimeLimit() });
  const loop = await leader.send({ path: "bank.loop" }, retry);
  const others = [await leader.send(add(1)), await leader.send(add(1))];
  await log.commitAll();
  expect(loop.result).toMatchObject({ code: "QUORATE_POISON_COMMAND" });
  expect(others).toMatchObject([{ result: { value: 1 } }, { result: { value: 2 } }]);
  expect(await leader.call({ path: "bank.loop" }, retry)).toMatchObject({ replayed: true });
});
