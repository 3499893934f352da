// Imports the files that earlier releases wrote with `export` and `list -o json`.

import { join } from "node:path";
import { startService } from "@quorate/counter";
import { expect, test } from "vitest";
import { copySample, quorate } from "./samples.ts";

const aboutADay = expect.closeTo(86_400_000, -6);
const revision = expect.any(Number);

test("every counter and register is imported with its TTL", async () => {
  const directory = copySample("format-4", "export");
  await using service = await startService({ data: ":memory:", http: 0, onEvent: () => {} });

  for (const name of ["export.jsonl", "counter-list.jsonl", "register-list.jsonl"]) {
    await quorate("import", join(directory, name), "--endpoints", service.url ?? "");
  }

  const { counters, registers } = service.node.read;
  expect((await counters.inspectPage()).entries).toEqual([
    ["hits", { value: Number.MAX_SAFE_INTEGER }],
    ["old/debt", { value: -3 }],
    ["old/hits", { value: 41 }],
    ["usage/Zoë", { value: -5, remainingMs: aboutADay }],
  ]);
  expect((await registers.list()).entries).toEqual([
    ["hits", { value: { on: true, share: 0.25, text: "日本\u2028\0\n" }, revision }],
    ["old/flag", { value: { on: true, who: ["Zoë\u2028", null] }, revision }],
    ["old/session", { value: "abc", revision, ttlMs: 86_388_999 }],
    ["session", { value: null, revision, ttlMs: 86_399_097 }],
  ]);
});
