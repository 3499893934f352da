// Which runtimes are refused, and with what message.

import { expect, test, vi } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import {
  checkClientRuntime,
  checkDatabaseRuntime,
  checkRuntime,
} from "../../src/internal/runtime.ts";

/** Runs `check` on an imitated runtime, and returns the error's message or "accepted". */
function verdictOf(check: () => void, versions: object | undefined, year: 2025 | 2026): string {
  vi.stubGlobal("process", versions && { versions });
  if (year === 2025) vi.stubGlobal("Map", Set);
  try {
    check();
    return "accepted";
  } catch (error) {
    return String(Object(error).message);
  } finally {
    vi.unstubAllGlobals();
  }
}

const bun = { bun: "1.5.0", node: "24.3.0" };
const deno = { deno: "2.9.0", node: "24.3.0" };

test.each([{ node: "26.0.0" }, { node: "100.0.0-pre" }, bun, deno, undefined])(
  "a node runs on %j if it has ES2026",
  (versions) => {
    expect(verdictOf(checkRuntime, versions, 2026)).toBe("accepted");
  },
);

test.each([2025, 2026] as const)("an old Node.js is refused, even with ES%i built-ins", (year) => {
  const required = manifest.engines.node.replace(">=", "");
  expect(verdictOf(checkRuntime, { node: "25.9.0" }, year)).toBe(
    `Quorate requires Node.js ${required} or later, but this is Node.js 25.9.0`,
  );
});

test.each([
  ["Bun 1.5.0", bun],
  ["Deno 2.9.0", deno],
  ["this browser", undefined],
])("without ES2026, %s can run a client but not a node", (name, versions) => {
  expect(verdictOf(checkClientRuntime, versions, 2025)).toBe("accepted");
  expect(verdictOf(checkRuntime, versions, 2025)).toBe(
    `Quorate requires ES2026, which ${name} doesn't support`,
  );
});

test("the client refuses an old Node.js, but not a current host that imitates one", () => {
  expect(verdictOf(checkClientRuntime, { node: "22.24.0" }, 2025)).toContain("Node.js 26 or later");
  expect(verdictOf(checkClientRuntime, { node: "22.24.0" }, 2026)).toBe("accepted");
});

test.each(["26.1.0", "26.10.0", "27.0.0", "100.0.0-pre"])(
  "a database runs on Node.js %s",
  (node) => {
    expect(verdictOf(checkDatabaseRuntime, { node }, 2026)).toBe("accepted");
  },
);

test.each([
  ["Node.js 25.9.0", { node: "25.9.0" }],
  ["Node.js 26.0.0", { node: "26.0.0" }],
  ["Bun 1.5.0", { ...bun, node: "26.12.1" }],
  ["Deno 2.9.0", { ...deno, node: "26.5.1" }],
])("a database refuses %s", (name, versions) => {
  expect(verdictOf(checkDatabaseRuntime, versions, 2026)).toBe(
    `a replicated database requires Node.js 26.1 or later, but this is ${name}`,
  );
});
