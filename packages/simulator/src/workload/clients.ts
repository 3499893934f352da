// The clients: each sends one operation after the other to the node that it takes for the leader, and records the results. It
// repeats an operation only if that is declared repeatable, because the first attempt may still take effect.

import { isQuorateError } from "@quorate/contracts";
import type { Proposed, Queried } from "@quorate/node";
import type { ClientCommand } from "../checkers/checker.ts";
import type { Cluster } from "../cluster.ts";
import type { Machine } from "../machine.ts";
import type { SeededRandom } from "../world/random.ts";
import type { HistoryEvent } from "./history.ts";
import type { Json, Operation, Workload } from "./operation.ts";

/** Timeout of calls at the node. */
const CALL_TIMEOUT_MS = 1_000;
/** How long a client waits for any answer. */
const TIMEOUT_MS = 1_500;
/** For how long a client repeats an operation. */
const REPEAT_MS = 6_000;
/** The longest pause between two attempts. */
const PAUSE_MS = 100;

/** `process` is its number in the history. */
type Client = {
  readonly number: number;
  readonly random: SeededRandom;
  process: number;
  target: Machine;
};

type Call = {
  readonly client: Client;
  readonly operation: Operation<unknown, unknown, unknown>;
  readonly number: number;
  readonly begunMs: number;
  readonly seenBefore: number;
  /** Its first event in the history. */
  readonly invocation: HistoryEvent;
  /** Whether an attempt had an unknown outcome. */
  isUnknown?: true;
};

/** One attempt of a call. `answer` sends a reply back to the client. */
type Attempt = {
  readonly call: Call;
  readonly command: ClientCommand;
  readonly answer: (reply: Reply) => void;
};

/** The result of the state machine with its index, an unknown outcome, or a refusal that certainly had no effect. */
type Reply = { readonly result: unknown; readonly index: number } | "info" | "refused";

/** The end of a call. Only an answered one has an index. */
type Ending = {
  readonly type: "ok" | "fail" | "info" | "refused";
  readonly value?: Json | undefined;
  readonly index?: number;
};

export class Clients {
  readonly counts = { invoked: 0, ok: 0, failed: 0, unknown: 0 };
  /** In the order of events, without the operations that certainly had no effect. */
  readonly history: Set<HistoryEvent> = new Set();
  /** Set it, and clients begin no more operations. */
  isClosing = false;
  readonly #cluster: Cluster;
  readonly #workload: Workload<unknown, unknown, unknown>;
  readonly #clients: readonly Client[];
  readonly #open = new Set<Call>();
  /** Process numbers that are taken. */
  #processes: number;
  /** The highest index in any answer to a client. */
  #knownIndex = 0;
  #latestSuccessBegunMs = -1;

  constructor(
    cluster: Cluster,
    workload: Workload<unknown, unknown, unknown>,
    source: SeededRandom,
  ) {
    this.#cluster = cluster;
    this.#workload = workload;
    this.#clients = Array.from({ length: cluster.settings.clients }, (_, number) => {
      const random = source.fork();
      return { number, random, process: number, target: random.pick(cluster.machines) };
    });
    this.#processes = this.#clients.length;
  }

  get areIdle(): boolean {
    return this.#open.size === 0;
  }

  /** True if an operation that began at that time or later was answered, or if there are no clients. */
  wereServedSince(atMs: number): boolean {
    return this.#clients.length === 0 || this.#latestSuccessBegunMs >= atMs;
  }

  start(): void {
    for (const client of this.#clients) this.#think(client);
  }

  #think(client: Client): void {
    this.#cluster.world.after(client.random.between(0, this.#cluster.settings.thinkMs), () => {
      if (!this.isClosing) this.#invoke(client);
    });
  }

  #invoke(client: Client): void {
    const { nowMs, trace } = this.#cluster.world;
    const number = ++this.counts.invoked;
    const operation = this.#workload({
      random: client.random.next,
      client: client.number,
      operation: number,
    });
    const invocation = this.#record({ client, operation }, "invoke", operation.value);
    const call = {
      client,
      operation,
      number,
      begunMs: nowMs,
      seenBefore: this.#knownIndex,
      invocation,
    };
    this.#open.add(call);
    trace.note("invoke", client.target.id, number, `${operation.f} ${operation.key ?? ""}`);
    this.#attempt(call);
  }

  #attempt(call: Call): void {
    const { world, inspector, machines } = this.#cluster;
    const { client, operation, number } = call;
    const isWrite = "command" in operation;
    // Each attempt has its own copy, because checkers identify commands by their array.
    const bytes = isWrite
      ? { data: operation.command.slice(), repeatable: operation.repeatable }
      : { data: new Uint8Array() };
    const command = {
      ...bytes,
      operation: number,
      client: client.number,
      isOver: () => !this.#open.has(call),
    };
    if (isWrite) inspector.notify("onAttempt", command);
    else if (mayForward(call)) client.target = client.random.pick(machines);
    let isOver = false;
    const end = (reply: Reply): void => {
      if (!isOver) this.#onReply(call, reply);
      isOver = true;
    };
    const travel = (arrive: () => void): void =>
      void world.after(client.random.between(0.1, 2), arrive);
    travel(() => {
      const { target } = client;
      const serve = () =>
        this.#serve(target, { call, command, answer: (reply) => travel(() => end(reply)) });
      if (target.running?.process.isPaused) target.running.process.post(0, serve);
      else serve();
    });
    world.after(TIMEOUT_MS, () => end(isWrite ? "info" : "refused"));
  }

  /** The request is at the node. */
  #serve(target: Machine, attempt: Attempt): void {
    const { world, inspector } = this.#cluster;
    const { call, command, answer } = attempt;
    const { operation, seenBefore } = call;
    if (target.running?.node === undefined) return this.#refuse(attempt);
    const { node, process } = target.running;
    const onError = (error: unknown): void => this.#onError(attempt, error);
    if ("command" in operation) {
      const onResult = ({ index, term, result }: Proposed<unknown>): void => {
        inspector.notify("onAcknowledged", command, { index, term });
        answer({ result, index });
      };
      return process.reply(
        node.propose(command.data, { timeoutMs: CALL_TIMEOUT_MS }),
        onResult,
        onError,
      );
    }
    const read = {
      client: command.client,
      isForwarded: mayForward(call),
      arrivedMs: world.nowMs,
      seenBefore,
    };
    const onAnswer = ({ answer: result, index, consistency }: Queried<unknown>): void => {
      inspector.notify("onRead", target, { ...read, consistency, index });
      answer({ result, index });
    };
    // Where lease reads are on, half of the reads trust the clock.
    const consistency =
      target.settings?.raft.leaseReads && call.number % 2 === 0 ? "lease" : "linearizable";
    const options = { consistency, forward: read.isForwarded, timeoutMs: CALL_TIMEOUT_MS } as const;
    process.reply(node.query(operation.query, options), onAnswer, onError);
  }

  #onError(attempt: Attempt, error: unknown): void {
    const { machines, world } = this.#cluster;
    const { client, operation } = attempt.call;
    // By its code: the node may run a build that has an error class of its own.
    if (!isQuorateError(error)) {
      this.#reportMistake(attempt.call, error);
      return attempt.answer("refused");
    }
    client.target =
      machines.find(({ id }) => id === error.details["leaderId"]) ?? client.random.pick(machines);
    if (error.code === "QUORATE_PROPOSAL_DROPPED") world.reached.proposalsDropped += 1;
    if (error.code === "QUORATE_NO_LEADER" && !("command" in operation))
      world.reached.readsLost += 1;
    if (error.outcome === "unknown" && "command" in operation) attempt.answer("info");
    else this.#refuse(attempt);
  }

  #refuse({ call, command, answer }: Attempt): void {
    this.#cluster.world.reached.definiteRefusals += 1;
    if ("command" in call.operation) this.#cluster.inspector.notify("onRefused", command);
    answer("refused");
  }

  /** A query or a record that throws is a mistake of the workload or of the state machine. */
  #reportMistake({ number }: Call, error: unknown): void {
    this.#cluster.report("workload", `operation ${number} failed: ${String(error)}`);
  }

  /** The reply to an attempt is at the client, or the attempt has timed out. */
  #onReply(call: Call, reply: Reply): void {
    const { world, machines } = this.#cluster;
    const { client, operation } = call;
    if (typeof reply === "object") return this.#end(call, this.#interpret(call, reply));
    if (reply === "info") call.isUnknown = true;
    const mayRepeat =
      "command" in operation && operation.repeatable && world.nowMs - call.begunMs <= REPEAT_MS;
    if (!mayRepeat) return this.#end(call, { type: call.isUnknown ? "info" : "refused" });
    world.reached.repetitions += 1;
    if (!client.target.isLeader) client.target = client.random.pick(machines);
    world.after(client.random.between(0, PAUSE_MS), () => this.#attempt(call));
  }

  #interpret(call: Call, { result, index }: Extract<Reply, object>): Ending {
    try {
      // Without a record of its own, an operation must have a result that is JSON.
      const { type, value } = call.operation.record?.(result) ?? {
        type: "ok",
        value: result as Json,
      };
      if (type !== "info") return { type, value, index };
      this.#cluster.world.reached.expiredSessions += 1;
      return { type };
    } catch (error) {
      this.#reportMistake(call, error);
      return { type: "refused" };
    }
  }

  #end(call: Call, { type, value, index }: Ending): void {
    const { world, machines } = this.#cluster;
    const { client } = call;
    this.#open.delete(call);
    world.trace.note(type, `client ${client.number}`, index);
    if (type === "refused") {
      this.counts.failed += 1;
      this.history.delete(call.invocation);
    } else if (type === "info") {
      this.counts.unknown += 1;
      world.reached.unknownOutcomes += 1;
      this.#record(call, type, call.operation.value);
      // It may still take effect, so the history must not complete it: the client continues as a new process.
      client.process = this.#processes++;
    } else {
      this.counts.ok += 1;
      this.#record(call, type, value);
      this.#knownIndex = Math.max(this.#knownIndex, index ?? 0);
      this.#latestSuccessBegunMs = Math.max(this.#latestSuccessBegunMs, call.begunMs);
    }
    if (index === undefined && !client.target.isLeader)
      client.target = client.random.pick(machines);
    this.#think(client);
  }

  #record(
    call: Pick<Call, "client" | "operation">,
    type: HistoryEvent["type"],
    value: Json | undefined,
  ): HistoryEvent {
    const { f, key } = call.operation;
    const facts = { ...(key !== undefined && { key }), ...(value !== undefined && { value }) };
    const time = Math.round(this.#cluster.world.nowMs * 1e6);
    const event = { process: call.client.process, type, f, ...facts, time };
    this.history.add(event);
    return event;
  }
}

/** Whether a read may be sent to any node, which forwards it to its leader. */
function mayForward({ number }: Call): boolean {
  return number % 3 === 0;
}
