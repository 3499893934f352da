// The queue behaves like an array. A withdrawn call that stayed in it would run despite `none`.
import { seededRandom } from "@quorate/testkit/random";
import { expect, test } from "vitest";
import { sizeOf, type Submission, SubmissionQueue } from "../../src/calls/submission.ts";
import { callOf, RecordedSubmission } from "../support/leader-parts.ts";

test("removals keep the order and the size of the other submissions", () => {
  const random = seededRandom(1);
  const below = (limit: number) => Math.floor(random() * limit);
  const queue = new SubmissionQueue();
  const model: Submission[] = [];
  const steps: ((fresh: Submission) => void)[] = [
    (fresh) => {
      queue.add(fresh);
      model.push(fresh);
    },
    (fresh) => {
      queue.putBack([fresh]);
      model.unshift(fresh);
    },
    () => expect(queue.take()).toBe(model.shift()),
    (fresh) => {
      const [chosen = fresh] = model.splice(below(model.length), 1);
      expect([queue.remove(chosen), queue.remove(chosen)]).toEqual([chosen !== fresh, false]);
    },
  ];
  const request = { type: "openSession" } as const;
  for (let count = 0; count < 2000; count += 1) {
    const fresh = { request, isCancelled: false, onResult() {}, onFailure() {} };
    steps[below(steps.length)]?.(fresh);
    expect([queue.size, queue.sizeBytes]).toEqual([model.length, model.length * sizeOf(fresh)]);
  }
  expect(queue.takeAll()).toEqual(model);
});

test("trace contexts add to the size of a submission", () => {
  const traced = new RecordedSubmission(callOf(1, { traceparents: [undefined] }));
  expect(sizeOf(traced)).toBeGreaterThan(sizeOf(new RecordedSubmission()));
});
