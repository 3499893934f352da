// A condition lasts, so the health of a node lists it. An incident has only happened.

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { conditionCatalogue, incidentCatalogue } from "@quorate/contracts";
import { expect, test } from "vitest";

const packages = join(import.meta.dirname, "../../../../packages");
// The CLI reads the codes that nodes report, but never reports any itself.
const sources = globSync("*/src/**/*.ts", { cwd: packages, exclude: ["cli/**"] }).map((path) => ({
  path: path.replaceAll("\\", "/"),
  text: readFileSync(join(packages, path), "utf8"),
}));

/** The sources whose conditions `healthOf` derives from the state of a node. */
const derived = [
  "raft/src/archive/upload/reports.ts",
  "raft/src/members/conditions/",
  "raft/src/monitor/health.ts",
  "raft/src/monitor/slowness.ts",
  "raft/src/snapshots/blocking.ts",
  "raft/src/snapshots/comparison.ts",
  "raft/src/witness/messages.ts",
  "sqlite/src/start/database-monitor.ts",
  "state/src/engine/table-engine.ts",
];

/** Returns how each source reports a code. The health also keeps an event with `until`. */
function reportsOf(code: string): readonly string[] {
  return sources
    .filter(({ text }) => text.includes(`"${code}"`))
    .map(({ path, text }) => {
      if (text.includes(`type: "incident", code: "${code}"`)) return "event";
      const isListed = derived.some((start) => path.startsWith(start)) || text.includes('until: "');
      return isListed ? "health" : "event";
    });
}

test.each(Object.keys(conditionCatalogue))("the health can list the condition %s", (code) => {
  expect(reportsOf(code)).toContain("health");
});

test.each(Object.keys(incidentCatalogue))("the incident %s is only an event", (code) => {
  expect(reportsOf(code)).toEqual(["event"]);
});
