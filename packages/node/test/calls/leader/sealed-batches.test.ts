// How a leader proposes the fragments of a batch, and what the callers of that batch learn.
import { QuorateError } from "@quorate/contracts";
import { busy, outcomeUnknown } from "@quorate/raft/internal";
import { describe, expect, test, vi } from "vitest";
import { encodeEffectBatch } from "../../../src/calls/format/effect-batch.ts";
import { FRAGMENT_HEADER_BYTES } from "../../../src/calls/format/entries.ts";
import { BatchProposer, WaitingCallers } from "../../../src/calls/leader/sealed-batches.ts";
import type { Log } from "../../../src/calls/log.ts";
import { cachedResult, batchOf } from "../../support/batch-parts.ts";
import { RecordedSubmission } from "../../support/leader-parts.ts";

const completion = Uint8Array.of(7);
const place = { index: 5, term: 1 };
/** A batch of three fragments. The first two have the same size. */
const batch = batchOf({ sections: [new Uint8Array(250)] });
const entryBytes = encodeEffectBatch(batch, 100)[0]?.length ?? 0;
const dropped = {
  code: "QUORATE_PROPOSAL_DROPPED",
  message: expect.stringContaining("writes that were never committed"),
};

/** Sends `batch` with one caller. Half of `maxUncommittedBytes` may be in flight. */
function sent(windowBytes = 1000, fragmentBytes = 100) {
  const proposals: PromiseWithResolvers<void>[] = [];
  const log: Log = {
    propose() {
      const proposal = Promise.withResolvers<void>();
      proposals.push(proposal);
      return proposal.promise;
    },
    activeMs: () => 0,
    expectPause: () => {},
    notLeading: () => new QuorateError({ code: "QUORATE_NO_LEADER", message: "not leading" }),
    fail: () => {},
    maxCommandBytes: fragmentBytes + FRAGMENT_HEADER_BYTES,
    maxUncommittedBytes: 2 * windowBytes,
  };
  const submission = new RecordedSubmission();
  const callers = new WaitingCallers();
  callers.add(batch.name, [{ submission, completion, first: undefined }]);
  const undo = vi.fn<() => void>();
  const proposer = new BatchProposer(log, callers, undo);
  proposer.send(batch);
  const settle = async (position: number, error?: Error) => {
    if (error === undefined) proposals[position]?.resolve();
    else proposals[position]?.reject(error);
    await Promise.resolve();
  };
  return { proposals, proposer, errors: submission.errors, undo, settle };
}

describe("the fragments in flight", () => {
  test.each([
    ["fill the window exactly", 2 * entryBytes, 2],
    ["do not exceed the window", 2 * entryBytes - 1, 1],
    ["are one if that is larger than the window", entryBytes - 1, 1],
  ])("%s", (_rule, windowBytes, expected) => {
    expect(sent(windowBytes).proposals).toHaveLength(expected);
  });
});

test("a batch with a value of 512 KiB needs only one entry", () => {
  const { proposals, proposer } = sent(Infinity, Infinity);
  const earlier = proposals.length;
  proposer.send(batchOf({ sections: [new Uint8Array(512 * 1024)] }));
  expect(proposals).toHaveLength(earlier + 1);
});

describe("the callers of a batch", () => {
  test("fail when the last fragment is applied, if the batch was skipped", async () => {
    const { errors, settle } = sent();
    await settle(0);
    await settle(1);
    expect(errors).toEqual([]);
    await settle(2);
    expect(errors).toMatchObject([dropped]);
  });

  test("fail as soon as any fragment is certainly lost", async () => {
    const { errors, undo, settle } = sent();
    const error = busy("proposals");
    await settle(0, error);
    expect(errors).toEqual([error]);
    expect(undo).toHaveBeenCalledOnce();
  });

  test("wait for the last fragment if the outcome of an earlier one is unknown", async () => {
    const { errors, settle } = sent();
    await settle(0, outcomeUnknown("first"));
    expect(errors).toEqual([]);
    await settle(2, outcomeUnknown("last"));
    expect(errors).toMatchObject([{ message: "last; the outcome is unknown" }]);
  });

  test("get an error with a code if the log fails with one that has none", async () => {
    const { errors, settle } = sent();
    await settle(2, new Error("oops"));
    expect(errors).toMatchObject([{ code: "QUORATE_INVARIANT_VIOLATED", message: "oops" }]);
  });

  test("get a response once, and a later rejection does not even create its error", () => {
    const submission = new RecordedSubmission();
    const callers = new WaitingCallers();
    const makeError = vi.fn<() => QuorateError>();
    callers.add(batch.name, [{ submission, completion, first: undefined }]);
    callers.resolve(batch.name, place);
    callers.reject(batch.name, makeError);
    expect(submission.results).toEqual([{ ...place, completion, replayed: false, isByKey: false }]);
    expect(makeError).not.toHaveBeenCalled();
  });

  test("must retry a duplicate if the index of its first result is unknown", () => {
    const submission = new RecordedSubmission();
    const callers = new WaitingCallers();
    callers.add(batch.name, [{ submission, completion, first: cachedResult(1) }]);
    callers.resolve(batch.name, place);
    expect(submission).toMatchObject({
      results: [],
      errors: [{ message: expect.stringMatching(/could be resent.* outcome is unknown/) }],
    });
  });
});

describe("after an undo", () => {
  test("a batch that is proposed in part fails, and the rest is never proposed", async () => {
    const { proposer, proposals, errors, settle } = sent(entryBytes);
    proposer.close();
    await settle(0);
    expect(errors).toMatchObject([dropped]);
    expect(proposals).toHaveLength(1);
  });

  test("the callers of a batch that is proposed in full go on waiting", () => {
    const { proposer, errors } = sent();
    proposer.close();
    expect(errors).toEqual([]);
  });

  test("a failed proposal causes no further undo", async () => {
    const { proposer, undo, settle } = sent();
    proposer.close();
    await settle(0, busy("proposals"));
    expect(undo).not.toHaveBeenCalled();
  });
});
