// Exercises the client against the servers started by `cluster.ts` and returns the results as a
// single string. This module can run on any JavaScript runtime.
import { connect } from "@quorate/client";
import { rejectionOf } from "@quorate/state";
import type { state } from "./cluster.ts";

export async function useClient(endpoints: readonly string[]): Promise<string> {
  await using client = connect<typeof state>({ endpoints, timeoutMs: 60_000 });
  const { add } = client.call.counter;
  const addTen = () => Promise.all(Array.from({ length: 10 }, () => add(1)));
  const rejected = await add(-1).catch((error: unknown) => rejectionOf<typeof state>(error)?.code);
  const aborted = await add(1000, { signal: AbortSignal.abort() }).catch(() => "aborted");
  // The leader's server is shut down while this watch is running, which forces the client to fail
  // over.
  for await (const sum of client.watch.counter.get("sum")) {
    if (sum === 0) await addTen();
    if (sum >= 110) break;
  }
  await addTen();
  const repeated = [
    await add(5, { idempotencyKey: "once" }),
    await add(5, { idempotencyKey: "once" }),
  ];
  return [rejected, aborted, ...repeated, await client.read.counter.get("sum")].join(" ");
}
