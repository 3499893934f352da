// Which calls share a request, and which are sent on their own.
import { expect, onTestFinished, test, vi } from "vitest";
import { decodeBundle } from "../src/protocol/bundle.ts";
import { CallBundler, type OutgoingRequest } from "../src/callers/bundler.ts";
import { decodeBody } from "../src/protocol/call.ts";
import { bytesOf } from "../src/data/encoder.ts";
import { writeCompletion } from "../src/protocol/completion.ts";
import type { CallResult } from "../src/protocol/result.ts";

const large = "x".repeat(20_000);

test("the calls of one turn share a request, and each gets its own result", async () => {
  expect(await requestsFor(["a", "b", "c"])).toEqual([["a", "b", "c"]]);
});

test("a bundle holds at most 64 calls", async () => {
  const requests = await requestsFor(Array.from({ length: 130 }, (_, at) => String(at)));
  expect(requests.map(({ length }) => length)).toEqual([64, 64, 2]);
});

test("a large call is sent on its own, and keeps its place in the order", async () => {
  const inputs = [large, "a", "b", large, "c", large, large];
  expect(await requestsFor(inputs)).toEqual([large, ["a", "b"], large, "c", large, large]);
});

test("calls that the leader has not run are sent again on their own", async () => {
  expect(await requestsFor(["a", "b", "c"], 1)).toEqual([["a", "b", "c"], "b", "c"]);
});

test("a getter of an input may make a call itself", async () => {
  const { bundler, requests } = echoing(Infinity);
  const results = [bundler.call({ path: "echo", input: "first" }, 1000)];
  const input = {
    get name() {
      results.push(bundler.call({ path: "echo", input: "inner" }, 1000));
      return "outer";
    },
  };
  results.push(bundler.call({ path: "echo", input }, 1000));
  expect(await Promise.all(results)).toEqual(["first", "inner", { name: "outer" }]);
  expect(requests).toHaveLength(1);
});

test("an overflow of the stack in the first call of a turn leaves no later call waiting", async () => {
  const { bundler } = echoing(Infinity);
  const scheduling = vi.spyOn(globalThis, "queueMicrotask").mockImplementationOnce(overflow);
  onTestFinished(() => scheduling.mockRestore());

  expect(() => bundler.call({ path: "echo", input: "a" }, 1000)).toThrow(RangeError);

  expect(await bundler.call({ path: "echo", input: "b" }, 1000)).toBe("b");
});

test("an overflow of the stack in a bundle rejects its calls, and later calls get their own results", async () => {
  const { bundler, clock } = echoing(Infinity);
  const call = (input: string) => bundler.call({ path: "echo", input }, 1000);
  vi.spyOn(clock, "now").mockImplementationOnce(overflow);

  const failed = Promise.allSettled([call("a"), call("b")]);
  bundler.flush();

  expect(await Promise.all([call("c"), call("d")])).toEqual(["c", "d"]);
  expect(await failed).toMatchObject([{ status: "rejected" }, { status: "rejected" }]);
});

test("an overflow of the stack while an earlier call is sent rejects that call", async () => {
  const bundler = new CallBundler(overflow, { now: () => 0 });
  const earlier = bundler.call({ path: "echo", input: "a" }, 1000);

  bundler.flush();

  await expect(earlier).rejects.toThrow(RangeError);
});

/** The place of a real overflow depends on the compiler, so the tests choose it. */
function overflow(): never {
  throw new RangeError("Maximum call stack size exceeded");
}

/** Makes the calls in one turn, checks their results, and returns the inputs of each request. */
async function requestsFor(inputs: readonly string[], maxRuns = Infinity) {
  const { bundler, requests } = echoing(maxRuns);
  const results = inputs.map((input) => bundler.call({ path: "echo", input }, 1000));
  expect(await Promise.all(results)).toEqual(inputs);
  return requests;
}

/** A bundler whose leader responds to each call with its input, for `maxRuns` calls of a bundle. */
function echoing(maxRuns: number) {
  const requests: (string | string[])[] = [];
  const send = async ({ body, isBundle }: OutgoingRequest): Promise<CallResult> => {
    const request = isBundle ? decodeBundle(body).map(inputOf) : inputOf(body);
    requests.push(request);
    const value = Array.isArray(request) ? completionsOf(request.slice(0, maxRuns)) : request;
    return { type: "ok", value, index: 1, term: 1, replayed: false };
  };
  const clock = { now: () => 0 };
  return { bundler: new CallBundler(send, clock), requests, clock };
}

function inputOf(body: Uint8Array): string {
  return (decodeBody(body) as { input: string }).input;
}

function completionsOf(results: readonly string[]): Uint8Array {
  return bytesOf((writer) => {
    for (const value of results) writeCompletion(writer, { type: "ok", value });
  });
}
