// Prepares a follower to lead. Only a leader runs calls, so V8 would compile the code that
// runs them during a new leader's first calls. That delays those calls by 10 to 20 ms.
//
// When the connection to its leader closes, a follower is idle until the election. In that time, it
// runs a few calls on a scratch state that is then discarded. No code of the user runs.

import { QuorateError, systemClock } from "@quorate/contracts";
import { Operation } from "@quorate/raft/internal";
import { defineState, table } from "@quorate/state";
import {
  answerOf,
  CallerSession,
  encodeBody,
  resolveLimits,
  TABLES,
} from "@quorate/state/internal";
import { ReplicatedState } from "../state/replicated-state.ts";
import { ClientRequests } from "./callers/client-requests.ts";
import type { TimeLimit } from "./leader/time-limit.ts";
import type { Log } from "./log.ts";

const TERM = 1;
/** V8 interprets a function slowly until it has run about ten times. */
const CALLS = 32;
const MAX_BYTES = 1024 * 1024;

/** Resolves with the answer of the last call. Leaves no timer behind. */
export async function warmUp(timeLimit: TimeLimit): Promise<unknown> {
  const machine = scratchState(timeLimit);
  const requests = new ClientRequests(machine.layer, systemClock, new Operation(systemClock));
  machine.layer.connect(instantLog(machine));
  machine.layer.setRole(TERM);
  try {
    const opened = await requests.submit({ type: "openSession" }, undefined);
    const session = new CallerSession(answerOf(opened.result));
    const body = encodeBody({ path: "scratch.count", input: { key: "key" } });
    const call = { type: "call", engine: TABLES, body } as const;
    let answer: unknown;
    for (let count = 0; count < CALLS; count += 1) {
      // Cover the path of retries too. The calls that the lost leader did not answer will take it.
      const request = { ...call, numbered: session.next(), isRetry: count % 2 === 1 };
      const { result } = await requests.submit(request, undefined);
      answer = answerOf(result);
    }
    return answer;
  } finally {
    machine.layer.setRole(undefined);
    requests.close(notLeading);
    machine.close();
  }
}

function scratchState(timeLimit: TimeLimit): ReplicatedState {
  const scratch = defineState({
    tables: { records: table<{ count: number }>("records") },
    commands: {
      count({ records }, { key }: { key: string }) {
        const count = (records.get(key)?.count ?? 0) + 1;
        records.set(key, { count });
        return { count };
      },
    },
    queries: {},
  });
  const dependencies = {
    limits: resolveLimits(),
    clock: systemClock,
    wallClock: Date.now,
    random: Math.random,
    timeLimit,
    onCommandFailed: ignore,
    onCondition: ignore,
  };
  return new ReplicatedState({ scratch }, dependencies);
}

/** Returns a log that commits each entry right after the leader's current turn. */
function instantLog(machine: ReplicatedState): Log {
  return {
    async propose(data) {
      await Promise.resolve();
      await machine.apply([{ index: machine.layer.lastIndex + 1, term: TERM, data }]);
    },
    activeMs: () => systemClock.now(),
    expectPause: ignore,
    notLeading,
    fail: ignore,
    maxCommandBytes: MAX_BYTES,
    maxUncommittedBytes: MAX_BYTES,
  };
}

function notLeading(): QuorateError {
  return new QuorateError({ code: "QUORATE_NO_LEADER", message: "the warm-up has ended" });
}

function ignore(): void {}
