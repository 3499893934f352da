// Numbers one server's states and caches the transitions between them. Servers are deterministic,
// so the result of each state and input only has to be computed once, however many cluster states
// it appears in.

import type { Configuration, Entry, LogWrite, Message, Raft } from "../../src/index.ts";
import { READ_LEASE_MS } from "../../src/internal.ts";
import { bytes, restoredFrom } from "../support/lone-server.ts";
import { copyOf, textOf } from "./copying.ts";
import type { Scope } from "./scope.ts";

/** Any input to a server other than an incoming message. */
export type Action =
  | "times out"
  | "completes a write"
  | "crashes"
  | "proposes"
  | "changes the membership"
  | "heartbeats";

/**
 * If a server still has work to do this many turns after a single input, we assume that it's stuck
 * in an infinite loop.
 */
const MAX_ROUNDS = 20;

/** A value for the `spent` counters which means that the server can't take that action again. */
const ALL = Number.POSITIVE_INFINITY;

type Disk = { term: number; votedFor: string | undefined; entries: Entry[] };

/** A single server's state, including its disk and the history that the invariants need. */
export type ServerState = {
  raft: Raft;
  now: number;
  readonly disk: Disk;
  readonly pendingWrites: LogWrite[];
  readonly spent: {
    timeouts: number;
    crashes: number;
    commands: number;
    changes: number;
    heartbeats: number;
  };
  /**
   * Every entry that this server has ever applied. These are remembered across crashes, because
   * clients may have seen their results.
   */
  promised: Entry[];
  /** The latest term in which the server applied an entry. */
  promisedInTerm: number;
  readonly ledTerms: number[];
  /** Every configuration that the server has ever used, including any that it lost in a crash. */
  readonly usedConfigurations: Configuration[];
};

/** The result of one input: the next state's number and the numbers of the messages sent. */
export type Transition = { readonly state: number; readonly sent: readonly number[] };

/** Numbers and caches all of one server's states. */
export class ServerStates {
  readonly id: string;
  readonly states: ServerState[] = [];
  readonly #scope: Scope;
  readonly #messages: MessageNumbers;
  readonly #numbers = new Map<string, number>();
  readonly #transitions: Map<number | Action, Transition>[] = [];
  readonly #actions: (readonly Action[])[] = [];
  /**
   * For each state, the numbers of the messages that are being held until a disk write completes.
   */
  readonly #held: (readonly number[])[] = [];
  /** Caches the result of `withoutRepetition` for each state and list of duplicate messages. */
  readonly #withoutRepeated = new Map<string, number>();

  constructor(id: string, scope: Scope, messages: MessageNumbers) {
    this.id = id;
    this.#scope = scope;
    this.#messages = messages;
  }

  /** Returns the state that the search starts from. */
  start(): number {
    const { terms = [], term = 0, votedFor } = this.#scope.servers[this.id] ?? {};
    const entries = terms.map((of, position) => commandAt(position + 1, of, "old"));
    const disk = { term, votedFor, entries };
    const spent = { timeouts: 0, crashes: 0, commands: 0, changes: 0, heartbeats: 0 };
    const [now, promisedInTerm] = [0, 0];
    const raft = this.#boot(disk, now);
    return this.#numberOf({
      raft,
      now,
      disk,
      pendingWrites: [],
      spent,
      promised: [],
      promisedInTerm,
      ledTerms: [],
      usedConfigurations: [],
    });
  }

  /** Returns the actions that the server can take in the given state. */
  actions(state: number): readonly Action[] {
    return this.#actions[state] ?? [];
  }

  /** Returns the transition for an input, which is either an action or a message number. */
  after(state: number, input: number | Action): Transition {
    const known = this.#transitions[state]?.get(input);
    if (known !== undefined) return known;
    const original = this.states[state];
    if (original === undefined) throw new Error(`no state ${state}`);
    const next = copyOf(original);
    if (typeof input === "number") next.raft.step(this.#messages.message(input), next.now);
    else this.#act(next, input);
    const messages = this.#settle(next).filter((message) => this.#scope.isLost?.(message) !== true);
    const sent = messages.map((message) => this.#messages.numberOf(message));
    const transition = { state: this.#numberOf(next), sent };
    this.#transitions[state]?.set(input, transition);
    return transition;
  }

  /**
   * Returns an equivalent state without the held messages that have already been sent. The network
   * can duplicate any message, so sending one again would have no effect.
   */
  withoutRepetition(number: number, sent: ReadonlySet<number>): number {
    const state = this.states[number];
    if (state === undefined || this.#scope.isLiteral === true) return number;
    const numberOf = ({ message }: Held) => this.#messages.numberOf(message);
    this.#held[number] ??= heldBy(state.raft).map(numberOf);
    const repeated = this.#held[number].filter((message) => sent.has(message));
    if (repeated.length === 0) return number;
    const key = `${number}:${repeated.join()}`;
    const known = this.#withoutRepeated.get(key);
    if (known !== undefined) return known;
    const next = copyOf(state);
    keepHeld(next.raft, (held) => !repeated.includes(numberOf(held)));
    const nextNumber = this.#numberOf(next);
    this.#withoutRepeated.set(key, nextNumber);
    return nextNumber;
  }

  #act(state: ServerState, action: Action): void {
    const { raft, spent, disk } = state;
    switch (action) {
      case "times out":
        spent.timeouts += 1;
        state.now = raft.nextDeadline();
        return raft.tick(state.now);
      case "heartbeats":
        spent.heartbeats += 1;
        state.now = raft.nextDeadline();
        return raft.tick(state.now);
      case "completes a write":
        return completeWrite(state);
      case "crashes":
        spent.crashes += 1;
        state.pendingWrites.length = 0;
        state.raft = this.#boot(disk, state.now);
        return;
      case "proposes":
        spent.commands += 1;
        return void raft.propose(bytes(`${this.id}${spent.commands}`));
      case "changes the membership":
        spent.changes += 1;
        raft.proposeConfiguration({ changes: this.#scope.change ?? [], force: true });
    }
  }

  /**
   * Processes the core's output until there's none left, and returns the messages it sent. Writes
   * complete immediately unless the server's disk is slow.
   */
  #settle(state: ServerState): readonly Message[] {
    const sent: Message[] = [];
    for (let isBusy = true, rounds = 0; isBusy; rounds++) {
      if (rounds > MAX_ROUNDS) {
        throw new Error(`Work comes to an end: ${this.id} asks for more and more`);
      }
      const { write, messages, committed, logReads } = state.raft.ready();
      sent.push(...messages);
      if (write !== undefined) state.pendingWrites.push(write);
      while (state.pendingWrites.length > this.#maxPendingWrites(state)) completeWrite(state);
      for (const { logReadId, firstIndex } of logReads) {
        state.raft.logRead(logReadId, logOf(state).slice(firstIndex - 1, firstIndex));
      }
      for (const entry of committed) promise(state, entry);
      const last = committed.at(-1);
      if (last !== undefined) state.raft.applied(last.index);
      const isElected = noteElection(state);
      isBusy = committed.length + logReads.length > 0 || write !== undefined || isElected;
    }
    const { configuration } = state.raft.status();
    const isNew = state.usedConfigurations.every((used) => textOf(used) !== textOf(configuration));
    if (isNew) state.usedConfigurations.push(configuration);
    return sent;
  }

  /**
   * Discards details that can no longer affect the outcome, so that equivalent states compare
   * equal.
   */
  #forget({ raft, spent }: ServerState): void {
    const { maxTerm, timeouts, isLost } = this.#scope;
    keepHeld(raft, ({ message }) => isLost?.(message) !== true);
    const { role, term } = raft.status();
    const mayLead =
      role !== "follower" || (term < maxTerm && spent.timeouts < this.#allowed(timeouts));
    if (!mayLead) {
      Object.assign(spent, { timeouts: ALL, commands: ALL, changes: ALL, heartbeats: ALL });
    }
  }

  #possibleActions({ raft, pendingWrites, spent }: ServerState): readonly Action[] {
    const { role, term, lastIndex } = raft.status();
    const { timeouts, maxTerm, maxIndex, commands = 0, change, heartbeats = 0 } = this.#scope;
    const possible: readonly [Action, boolean][] = [
      [
        "times out",
        role !== "leader" && term < maxTerm && spent.timeouts < this.#allowed(timeouts),
      ],
      ["completes a write", pendingWrites.length > 0],
      ["crashes", this.#mayCrash(spent)],
      ["proposes", role === "leader" && spent.commands < commands && lastIndex < maxIndex],
      ["changes the membership", role === "leader" && change !== undefined && spent.changes === 0],
      ["heartbeats", role === "leader" && spent.heartbeats < heartbeats],
    ];
    return possible.filter(([, isPossible]) => isPossible).map(([action]) => action);
  }

  /**
   * Returns how many writes can be pending. A disk is only modelled as slow while its server can
   * still crash. Otherwise a slow disk would just delay messages, which the network already does.
   */
  #maxPendingWrites({ spent }: ServerState): number {
    return this.#mayCrash(spent) ? (this.#scope.maxPendingWrites ?? Number.POSITIVE_INFINITY) : 0;
  }

  #mayCrash({ crashes }: ServerState["spent"]): boolean {
    return this.#scope.crashes === this.id && crashes === 0;
  }

  #allowed(ids: readonly string[]): number {
    return ids.filter((id) => id === this.id).length;
  }

  #boot(disk: Disk, now: number): Raft {
    const { core, configuration, protection } = this.#scope;
    const raft = new core.Raft(
      {
        id: this.id,
        configuration,
        random: () => 0.5,
        checkInvariants: true,
        protection,
        // Send each entry in its own message, so that it can be delayed or lost independently.
        limits: { maxAppendBytes: 1 },
      },
      restoredFrom(disk.entries, disk.term, disk.votedFor),
    );
    raft.tick(now);
    raft.ready();
    return raft;
  }

  #numberOf(state: ServerState): number {
    if (this.#scope.isLiteral !== true) this.#forget(state);
    const text = textOf(state, durableSequence(state.raft));
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    const number = this.states.push(state) - 1;
    this.#numbers.set(text, number);
    this.#transitions.push(new Map());
    this.#actions.push(this.#possibleActions(state));
    return number;
  }
}

/** Assigns a number to each distinct message. */
export class MessageNumbers {
  readonly #numbers = new Map<string, number>();
  readonly #messages: Message[] = [];

  numberOf(message: Message): number {
    const text = textOf(message);
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    const number = this.#messages.push(message) - 1;
    this.#numbers.set(text, number);
    return number;
  }

  message(number: number): Message {
    const message = this.#messages[number];
    if (message === undefined) throw new Error(`no message ${number}`);
    return message;
  }
}

/**
 * Returns true if the server has just become leader, in which case the clock is advanced past its
 * wait for earlier read leases. The wait only delays commits, which a slow network can do anyway,
 * and it would otherwise mask bugs that commit too early.
 */
function noteElection(state: ServerState): boolean {
  const { role, term } = state.raft.status();
  if (role !== "leader" || state.ledTerms.includes(term)) return false;
  state.ledTerms.push(term);
  state.now += READ_LEASE_MS;
  state.raft.tick(state.now);
  return true;
}

function commandAt(index: number, term: number, command: string): Entry {
  return { index, term, kind: "command", data: bytes(command) };
}

/** Returns the server's in-memory log, which is the on-disk log with the pending writes applied. */
export function logOf({ disk, pendingWrites }: ServerState): readonly Entry[] {
  return pendingWrites.reduce<readonly Entry[]>(
    (log, { truncateFrom, entries }) => [
      ...log.slice(0, (truncateFrom ?? log.length + 1) - 1),
      ...entries,
    ],
    disk.entries,
  );
}

function completeWrite({ raft, disk, pendingWrites }: ServerState): void {
  const write = pendingWrites.shift();
  if (write === undefined) return;
  if (write.truncateFrom !== undefined) disk.entries.splice(write.truncateFrom - 1);
  disk.entries.push(...write.entries);
  if (write.hardState !== undefined) Object.assign(disk, write.hardState);
  raft.persisted(write.sequence);
}

/**
 * Records an applied entry, and throws if the server applied a different entry at the same index
 * before restarting.
 */
function promise(state: ServerState, entry: Entry): void {
  const known = state.promised[entry.index - 1];
  if (known !== undefined && textOf(known) !== textOf(entry)) {
    throw new Error(`State Machine Safety: entry ${entry.index} was applied as another one before`);
  }
  state.promised[entry.index - 1] = entry;
  state.promisedInTerm = Math.max(state.promisedInTerm, state.raft.status().term);
}

type Held = { readonly message: Message };

/** Returns the messages that the server is holding until a disk write completes. */
function heldBy(raft: Raft): Held[] {
  const { hidden_server: server } = raft as unknown as {
    readonly hidden_server?: { readonly durability?: { readonly hidden_held?: Held[] } };
  };
  return server?.durability?.hidden_held ?? [];
}

function keepHeld(raft: Raft, isKept: (held: Held) => boolean): void {
  const held = heldBy(raft);
  held.splice(0, held.length, ...held.filter(isKept));
}

function durableSequence(raft: Raft): number {
  // This field is only visible on a core loaded by `openCore`. If it's missing, the search is still
  // correct but visits more states.
  const { hidden_server: server } = raft as unknown as {
    readonly hidden_server?: { readonly durability?: { readonly hidden_durableSequence?: number } };
  };
  return server?.durability?.hidden_durableSequence ?? 0;
}
