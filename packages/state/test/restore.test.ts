// The hook `onRestore`, which runs in a restored cluster.
import { expect, test } from "vitest";
import { defineState, table } from "../src/index.ts";
import { Member } from "./member.ts";

const restores = defineState({
  tables: { times: table<number>("times") },
  commands: { note: ({ times }) => times.set("noted", 1) },
  queries: { latest: ({ times }) => times.get("restored") },
  onRestore: ({ times }, restoredAt) => times.set("restored", restoredAt),
});

test("onRestore gets the time of the restore and may exceed the limits, which hold afterwards", () => {
  const member = new Member({ restores }, { limits: { maxStateBytes: 1, maxEffectBytes: 1 } });
  expect(member.engine.runRestore(1000, member.context)).toBe(1);
  member.commit();
  expect(member.read("restores.latest")).toBe(1000);
  expect(member.call("restores.note")).toMatchObject({ code: "QUORATE_STATE_FULL" });
});

test("if one onRestore throws, none has an effect", () => {
  const second = defineState({ tables: {}, onRestore: () => void JSON.parse("{") });
  const failures: unknown[] = [];
  const onCommandFailed = (failure: unknown): void => void failures.push(failure);
  const member = new Member({ restores, second }, { onCommandFailed });
  expect(() => member.engine.runRestore(1000, member.context)).toThrow(SyntaxError);
  expect(failures).toEqual([{ path: "onRestore", error: expect.any(SyntaxError) }]);
  member.call("restores.note");
  expect(member.read("restores.latest")).toBeUndefined();
});
