// Tests conditions that are only known from events. The health report has to keep listing them for
// as long as they last.

import { memoryLogStorage, VirtualClock } from "@quorate/memory";
import { expect, onTestFinished, test } from "vitest";
import { healthOf, NodeMonitor, RaftNode } from "../../src/index.ts";
import { WordList } from "../support/cluster.ts";

const DAY_MS = 86_400_000;
const certificate = { fingerprint: "00", issuer: "CN=a", authorities: [] };

async function start() {
  const clock = new VirtualClock();
  const monitor = new NodeMonitor({ clock, wallClock: () => 0 });
  const parts = { stateMachine: new WordList(), storage: memoryLogStorage(), clock, monitor };
  const raft = await RaftNode.start({ ...parts, onEvent: () => {} });
  onTestFinished(() => raft.close());
  await clock.run(1000);
  const codes = () => healthOf({ raft, monitor }).conditions.map(({ code }) => code);
  const load = (days: number) =>
    monitor.onEvent({ type: "certificateLoaded", ...certificate, validUntilMs: days * DAY_MS });
  const report = (code: string, until: "restart" | "certificateLoaded") =>
    monitor.onEvent({ type: "condition", code, detail: "", until });
  return { monitor, codes, load, report };
}

test("loading a new certificate clears the TLS condition but not the plain text one", async () => {
  const { codes, load, report } = await start();
  report("QUORATE_PLAIN_TEXT", "restart");
  report("QUORATE_TLS_FAILED", "certificateLoaded");
  expect(codes()).toEqual(["QUORATE_PLAIN_TEXT", "QUORATE_TLS_FAILED"]);
  load(90);
  expect(codes()).toEqual(["QUORATE_PLAIN_TEXT"]);
});

test.each([3, 20])("a certificate that expires in %i days is listed once", async (days) => {
  const { codes, load, report } = await start();
  load(days);
  report("QUORATE_CERTIFICATE_EXPIRING", "certificateLoaded");
  expect(codes()).toEqual(["QUORATE_CERTIFICATE_EXPIRING"]);
});

test("an incident appears in the history but not in the health report", async () => {
  const { monitor, codes } = await start();
  monitor.onEvent({ type: "incident", code: "QUORATE_PAGE_REPAIRED", detail: "one page" });
  expect(monitor.history.after().at(-1)).toMatchObject({ type: "incident", level: "warn" });
  expect(codes()).toEqual([]);
});
