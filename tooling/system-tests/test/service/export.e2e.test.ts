// An export must not report success if its file is incomplete.

import { startService } from "@quorate/counter";
import { start } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { bin } from "../../src/service/bin.ts";

test("an export fails if only part of its last page fits in the file", async () => {
  await using service = await startService({ data: ":memory:", http: 0, onEvent: () => {} });
  await service.node.call.registers.set({ key: "large", value: "x".repeat(10_000) });
  const script = 'ulimit -f 1; exec "$@" > export.jsonl';
  const argv = [process.execPath, bin, "export", "--endpoints", service.url ?? ""];

  const { ended } = start(["sh", "-c", script, "sh", ...argv], { cwd: temporaryDirectory() });

  expect(await ended).toEqual({ exitCode: 1, output: expect.stringContaining("EFBIG") });
});
