// The text that a node without `onEvent` prints.

import { expect, onTestFinished, test, vi } from "vitest";
import { printEvent } from "../../src/driver/events.ts";

test.each(["call b", "call b."])("the hint %j is printed with one full stop", (hint) => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  printEvent({ type: "condition", code: "QUORATE_BUSY", detail: "a is busy", hint });
  expect(warn).toHaveBeenCalledWith("QUORATE_BUSY: a is busy. To do: call b.");
});

test("a rejected server and a warning of the transport are printed with their remedies", () => {
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const rejected = { type: "peerRejected", peer: "b", from: "10.0.0.2:1", detail: "no" } as const;
  printEvent({ ...rejected, code: "QUORATE_TLS_FAILED", reason: "secretMismatch" });
  printEvent({ type: "condition", code: "QUORATE_CERTIFICATE_EXPIRING", detail: "soon" });
  expect(warn.mock.calls.flat()).toEqual([
    expect.stringMatching(
      /^QUORATE_TLS_FAILED\/secretMismatch: rejected b: no. To do: Give all nodes/,
    ),
    expect.stringMatching(/^QUORATE_CERTIFICATE_EXPIRING: soon. To do: Replace the/),
  ]);
});

test("an incident is printed with the remedy of its code", () => {
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  printEvent({ type: "incident", code: "QUORATE_ARCHIVE_GAP", detail: "a gap" });
  expect(warn).toHaveBeenCalledWith(expect.stringMatching(/a gap. To do: .*pinnedBytes/));
});

test("a connection for the previous owner of an address is not printed", () => {
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const rejected = { type: "peerRejected", peer: "b", from: "10.0.0.2:1", detail: "no" } as const;
  printEvent({ ...rejected, code: "QUORATE_NODE_MISMATCH", reason: "peer" });
  expect(warn).not.toHaveBeenCalled();
});
