// quorate jobs, with a real node.

import { connect } from "@quorate/client";
import { locks } from "@quorate/locks";
import { MemoryCluster } from "@quorate/server/fixtures";
import { afterAll, expect, test, vi } from "vitest";
import { run } from "../support/run.ts";

vi.setConfig({ testTimeout: 120_000 });
const YEAR_MS = 365 * 86_400_000;
const realNow = Date.now;
const clocks = { aheadMs: 0 };
vi.spyOn(Date, "now").mockImplementation(() => realNow() + clocks.aheadMs);
const cluster = await MemoryCluster.start(1);
afterAll(() => cluster[Symbol.asyncDispose]());

const env = { QUORATE_ENDPOINTS: "http://n1.test" };
async function quorate(words: string): Promise<string> {
  const io = { env, fetch: (url: string, init: RequestInit) => cluster.fetch(url, init) };
  const { stdout, stderr } = await run(words.split(" "), {}, io);
  return stdout + stderr;
}

/** Runs the present due time of a job while all clocks are ahead. */
async function runAhead(name: string, aheadMs: number, work = () => {}): Promise<boolean> {
  const fetch = (url: string, init: RequestInit) => cluster.fetch(url, init);
  const state = { locks: locks.state };
  await using client = connect<typeof state>({ endpoints: ["http://n1.test"], fetch });
  clocks.aheadMs = aheadMs;
  try {
    return await locks(client).runOnce(name, { dueAt: Date.now() }, work);
  } finally {
    clocks.aheadMs = 0;
  }
}

test("a job that has never started is not blocked", async () => {
  expect(await quorate("jobs show unknown")).toBe("never started\n");
  expect(await quorate("jobs reset unknown")).toBe("not blocked\n");
});

test("a job that a wrong clock has blocked is shown, and runs again after a reset", async () => {
  await runAhead("report", YEAR_MS);
  await expect(runAhead("report", 0)).rejects.toMatchObject({ code: "QUORATE_JOB_BLOCKED" });
  expect(await quorate("jobs show report")).toMatch(/^latest .*\nblocked .*quorate jobs reset/s);
  expect(await quorate("jobs show report -o json")).toContain('"blockedForMs":');
  expect(await quorate("jobs list")).toMatch(/^JOB .*\nreport +blocked +succeeded +\S+Z +- +0\n$/);
  expect(await quorate("jobs reset report")).toBe("reset\n");
  expect(await runAhead("report", 1000)).toBe(true);
  expect(await quorate("jobs show report")).toMatch(/^latest +\S+Z\nsucceeded .*\n$/);
});

test("list, show and doctor report a failed run until a run succeeds", async () => {
  const failing = runAhead("backup", 0, () => {
    throw new Error("no bucket");
  });
  await expect(failing).rejects.toThrow("no bucket");
  expect(await quorate("jobs list")).toMatch(/^backup +idle +failed/m);
  expect(await quorate("jobs show backup")).toMatch(/^failed +\S+Z/m);
  expect(await quorate("doctor")).toContain('job "backup" is failing');
  await runAhead("backup", 1000);
  expect(await quorate("doctor")).not.toContain("backup");
});

test.each(["report\r", "a\nb", "a\u2028b", 'a\\n",name="b'])(
  "doctor reports a failing job named %j",
  async (name) => {
    await expect(runAhead(name, 0, () => expect.unreachable())).rejects.toThrow(
      "not to be reached",
    );
    const quoted = JSON.stringify(name).replace("\u2028", "\\u2028");
    expect(await quorate("doctor")).toContain(`job ${quoted} is failing`);
    await runAhead(name, 1000);
  },
);
