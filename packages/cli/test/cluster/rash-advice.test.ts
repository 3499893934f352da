// Advice that would create a second cluster is removed from a diagnosis, however it is worded.

import type { NodeStatus } from "@quorate/server/http";
import { expect, test } from "vitest";
import { withoutRashAdvice } from "../../src/cluster/rash-advice.ts";

const cause = { code: "QUORATE_NO_LEADER", reason: "disksReplaced" };
const conditions = [{ ...cause, detail: "other disks", hint: "recover" }];
const lines = [
  { text: "n1 requests votes." },
  { ...cause, text: "Other disks." },
  { ...cause, text: "Recover the cluster.", isHint: true },
];
const diagnosis = lines.map(({ text }) => text).join("\n");

function cleaned(fields: Partial<NodeStatus>): NodeStatus | undefined {
  const status = { conditions, diagnosis, ...fields } as NodeStatus;
  return withoutRashAdvice({ endpoint: "", id: "n1", status, confirmsLeader: false }).status;
}

test("only the hint is replaced, even if the diagnosis words it differently", () => {
  const status = cleaned({ diagnosisLines: lines });
  expect(status?.diagnosis).toContain("n1 requests votes.\nOther disks.\n");
  expect(JSON.stringify(status)).not.toMatch(/recover/i);
});
