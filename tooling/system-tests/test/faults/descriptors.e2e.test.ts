// A node outlasts a real lack of file descriptors.

import { fileURLToPath } from "node:url";
import { run } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";

const program = fileURLToPath(new URL("../../src/faults/without-descriptors.ts", import.meta.url));

test.each(["file", "sqlite"])(
  "a database on the storage %s keeps running",
  async (type) => {
    const node = [process.execPath, program];
    const limited = ["sh", "-c", 'ulimit -n 512; exec "$@"', "sh"] as const;

    const output = await run([...limited, ...node, type, temporaryDirectory()]);

    expect(output).toMatch(/_FULL/);
    expect(output).not.toMatch(/_FAILED|_CLOSED/);
  },
  120_000,
);
