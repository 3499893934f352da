// Runs the specification's example application on the real call layer and table engine, and records
// the proposals and results. Raft isn't involved: real-cluster.ts decides whether each proposal
// commits or fails.

import { type Clock, QuorateError } from "@quorate/contracts";
import { CallLayer, decodeProposal, type LoggedBatch } from "@quorate/node/fixtures";
import { defineState, rejection, table } from "@quorate/state";
import { resolveLimits, TableEngine } from "@quorate/state/internal";
import { decodeCompletion, type Request } from "@quorate/state/protocol";
import { seededRandom } from "@quorate/testkit/random";
import { describeName, KEYS, SESSIONS } from "./trace.ts";
import type { MemberView, CompletionView, ProposalView } from "./view.ts";

const app = defineState({
  tables: { counters: table<number>("counters") },
  commands: {
    Add({ counters }, key: string) {
      const value = (counters.get(key) ?? 0) + 1;
      counters.set(key, value);
      return value;
    },
    Take({ counters }, key: string) {
      const value = (counters.get(key) ?? 0) - 1;
      if (value < 0) return rejection("EMPTY");
      counters.set(key, value);
      return value;
    },
    Throw({ counters }, key: string) {
      counters.set(key, (counters.get(key) ?? 0) + 1);
      throw new Error("the command failed after writing");
    },
  },
  queries: { get: ({ counters }, key: string) => counters.get(key) ?? 0 },
});

/** Maps rejection codes to the names used in the specification. */
const completionsByCode: Readonly<Record<string, string>> = {
  EMPTY: "Rejected",
  QUORATE_COMMAND_FAILED: "Failed",
  QUORATE_NOT_DEFINED: "UnknownCommand",
  QUORATE_RESULT_DISCARDED: "Forgotten",
};

/** Large enough for any batch to fit in a single log entry. */
const MAX_BYTES = 1024 * 1024;

export class RealMember {
  readonly layer: CallLayer;
  /** Promises for the proposals that are still awaiting a result, keyed by name. */
  readonly awaited = new Map<string, PromiseWithResolvers<void>>();
  readonly #tables: TableEngine;
  #proposed: ProposalView[] = [];
  #released: (readonly [number, CompletionView])[] = [];

  /** @param proposals The shared map that this member adds its proposals to, keyed by name. */
  constructor(clock: Clock, proposals: Map<string, Uint8Array>) {
    const limits = resolveLimits();
    this.#tables = new TableEngine({ app }, { limits, onAlarm: raise });
    this.layer = new CallLayer({
      engines: [this.#tables],
      limits,
      clock,
      wallClock: () => 0,
      random: seededRandom(1),
      timeLimit: (run) => run(),
      onCondition: raise,
    });
    this.layer.connect({
      propose: (entry) => this.#propose(entry, proposals),
      activeMs: () => clock.now(),
      expectPause: () => {},
      notLeading: () => new QuorateError({ code: "QUORATE_NO_LEADER", message: "not the leader" }),
      fail: raise,
      maxCommandBytes: MAX_BYTES,
      maxUncommittedBytes: MAX_BYTES,
    });
  }

  /** Submits a call attempt. The result is reported by a later call to `view`. */
  submit(id: number, request: Request): void {
    this.layer.submit({
      request,
      isCancelled: false,
      onResult: ({ completion }) => this.#released.push([id, completionView(completion)]),
      onFailure: ({ outcome }) =>
        this.#released.push([id, outcome === "none" ? "Dropped" : "Unknown"]),
    });
  }

  /** Clears the proposals and results recorded during the previous step. */
  beginStep(): void {
    this.#proposed = [];
    this.#released = [];
  }

  view(): MemberView {
    const { revision, lastBatch } = this.layer.progress;
    const context = this.layer.queryContext();
    const read = (key: string) => this.#tables.read({ path: "app.get", input: key }, context);
    return {
      values: Object.fromEntries(KEYS.map((key) => [key, read(key)])),
      revision,
      lastBatch: describeName(lastBatch),
      proposed: this.#proposed,
      released: this.#released.toSorted(([one], [other]) => one - other),
    };
  }

  #propose(entry: Uint8Array, proposals: Map<string, Uint8Array>): Promise<void> {
    const { name, batch } = decodeProposal(entry);
    const key = `${name.term}.${name.counter}`;
    const result = Promise.withResolvers<void>();
    proposals.set(key, entry);
    this.awaited.set(key, result);
    this.#proposed.push(
      batch === undefined ? { name: key } : { name: key, batch: batchView(batch) },
    );
    return result.promise;
  }
}

function batchView({ predecessor, results }: LoggedBatch): NonNullable<ProposalView["batch"]> {
  const completions: Record<string, CompletionView> = {};
  const acknowledged: Record<string, number> = {};
  for (const [position, session] of SESSIONS.entries()) {
    const use = results.used.get(position + 1);
    acknowledged[session] = use?.acknowledgedBelow ?? 1;
    for (const [number, { completion }] of use?.results ?? []) {
      completions[`${session}${number}`] =
        completion === undefined ? "Started" : completionView(completion);
    }
  }
  return { predecessor: describeName(predecessor), completions, acknowledged };
}

function completionView(bytes: Uint8Array): CompletionView {
  const completion = decodeCompletion(bytes);
  if (completion.type === "ok") return Number(completion.value);
  return completionsByCode[completion.code] ?? completion.code;
}

function raise(error: unknown): never {
  throw error;
}
