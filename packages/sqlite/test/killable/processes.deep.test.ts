// The limit and the end of read processes. Each test starts several processes.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test, vi } from "vitest";
import { announced, announcing, opened, patient } from "./real-node.ts";

vi.setConfig({ testTimeout: 120_000 });

test("a read waits for one of four processes only within its timeout", async () => {
  const { setup, began } = announcing();
  const { db, processes } = await opened({ setup });
  for (let count = 0; count < 4; count += 1) {
    db.execute(announced, [], patient).catch(() => {});
    await began();
    processes.at(-1)?.kill("SIGSTOP");
  }
  const fifth = db.execute("select 1", [], { timeoutMs: 100 });
  await expect(fifth).rejects.toMatchObject({ code: "QUORATE_BUSY" });
});

test.for([
  { end: "without close", rest: "process.exit();" },
  { end: "by SIGKILL during a read", rest: `await db.execute("${announced}", [], patient);` },
])("a script that ends $end leaves no process or file", async ({ rest }) => {
  const data = temporaryDirectory();
  const script = `
    import { subscribe } from "node:diagnostics_channel";
    import { openDatabase } from "${new URL("../../dist/index.js", import.meta.url).href}";
    subscribe("child_process", (child) => child.process.on("spawn", () => console.log("%s", child.process.pid)));
    const die = () => void setImmediate(() => process.kill(process.pid, "SIGKILL"));
    const db = await openDatabase({ data: "${data}", setup: (c) => c.function("began", die) });
    const patient = { timeoutMs: 100000 };
    await db.execute("select 1", [], patient);
    ${rest}`;
  const file = `${temporaryDirectory()}/script.mjs`;
  writeFileSync(file, script);
  const child = spawn(process.execPath, [file]);
  onTestFinished(() => void child.kill("SIGKILL"));
  const [output] = await Promise.all([text(child.stdout), once(child, "exit")]);
  expect(output).toMatch(/^\d+\n$/);
  await vi.waitFor(() => expect(isRunning(Number(output))).toBe(false), 60_000);
  expect(readdirSync(data, { recursive: true }).join()).not.toContain("scratch");
});

/** In a container without an init process, an ended orphan stays a zombie. */
function isRunning(pid: number): boolean {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, "latin1"));
  } catch {
    return false;
  }
}
