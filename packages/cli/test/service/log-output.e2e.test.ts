// If the log is not read, the node continues and later reports how many lines it has dropped.

import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { LogOutput } from "../../src/service/log-output.ts";

/** A pipe that takes `room` more bytes. */
class Pipe {
  room = Number.POSITIVE_INFINITY;
  text = "";

  write = (bytes: Uint8Array): number => {
    const taken = bytes.subarray(0, this.room);
    if (taken.length === 0) throw Object.assign(new Error("the pipe is full"), { code: "EAGAIN" });
    this.text += new TextDecoder().decode(taken);
    this.room -= taken.length;
    return taken.length;
  };
}

const describeDropped = (lines: number): string => `${lines} dropped\n`;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("lines that a full pipe does not take are dropped and counted before the next line", () => {
  const pipe = new Pipe();
  const output = new LogOutput(describeDropped, pipe.write);
  output.write("one\n");
  pipe.room = 0;
  output.write("two\n");
  output.write("three\n");
  pipe.room = Number.POSITIVE_INFINITY;
  output.write("four\n");
  output.write("five\n");
  expect(pipe.text).toBe("one\n2 dropped\nfour\nfive\n");
});

test("the count is reported without another line when the reader is back", () => {
  const pipe = new Pipe();
  const output = new LogOutput(describeDropped, pipe.write);
  pipe.room = 0;
  output.write("one\n");
  vi.advanceTimersByTime(5000);
  pipe.room = Number.POSITIVE_INFINITY;
  vi.advanceTimersByTime(5000);
  expect(pipe.text).toBe("1 dropped\n");
  expect(vi.getTimerCount()).toBe(0);
});

test("a line that was written in part is completed before any other", () => {
  const pipe = new Pipe();
  const output = new LogOutput(describeDropped, pipe.write);
  pipe.room = 2;
  output.write("one\n");
  output.write("two\n");
  pipe.room = Number.POSITIVE_INFINITY;
  output.write("three\n");
  expect(pipe.text).toBe("one\n1 dropped\nthree\n");
});
