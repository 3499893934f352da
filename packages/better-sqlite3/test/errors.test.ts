// An error keeps the facts that callers act on when it crosses from the node's thread.
import { QuorateError } from "@quorate/contracts";
import { openDatabase, retryIfLost } from "@quorate/sqlite";
import { VirtualCluster } from "@quorate/sqlite/fixtures";
import { expect, test, vi } from "vitest";
import { errorOf } from "../src/errors.ts";
import { failureOf } from "../src/failures.ts";

test.each([
  { retryable: true, runs: 2 },
  { retryable: false, runs: 1 },
])("a lost transaction with retryable $retryable runs $runs times", async ({ retryable, runs }) => {
  const lost = new QuorateError({ code: "QUORATE_TRANSACTION_LOST", message: "lost", retryable });
  const run = vi.fn<() => Promise<never>>(() => Promise.reject(errorOf(failureOf(lost))));

  await expect(retryIfLost(run, { retries: 1 })).rejects.toThrow("lost");

  expect(run).toHaveBeenCalledTimes(runs);
});

test.each([
  [{ code: "QUORATE_OPTIONS_INVALID", reason: "notImported" }, "move the file away"],
  [{ code: "QUORATE_OPTIONS_INVALID", details: { option: "listen" } }, "QUORATE_LISTEN"],
  [{ code: "QUORATE_NO_LEADER", details: { option: "timeoutMs" } }, "QUORATE_OPTIONS_FILE"],
  [{ code: "QUORATE_ADDRESS_IN_USE" }, "QUORATE_DATA"],
])("the remedy for %j does not depend on the wording, and the message stays", (fields, remedy) => {
  const message = "any words of openDatabase";

  const failure = failureOf(new QuorateError<string>({ ...fields, message, hint: "any hint" }));

  expect(failure).toMatchObject({ message, hint: expect.stringContaining(remedy) });
});

test.each(["pragma secure_delete = on", "select fts3_tokenizer('simple')"])(
  "the rejection of %s says where a program sets the option setup",
  async (sql) => {
    const cluster = await VirtualCluster.start();

    const failure = await cluster.settle(cluster.follower.execute(sql)).catch(failureOf);

    expect(failure).toMatchObject({ hint: expect.stringMatching(/setup.*QUORATE_OPTIONS_FILE/) });
  },
);

test("the rejection of an option says where a program sets it", async () => {
  const failure = await openDatabase({ setup: 1 } as never).catch(failureOf);

  expect(failure).toMatchObject({ hint: expect.stringContaining("QUORATE_OPTIONS_FILE") });
});
