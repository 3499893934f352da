// A *side* is one server's share of a cluster state: the server's own state plus every message it
// has ever sent. Sides are numbered, and the next side for each input is cached so that it's only
// computed once.

import { type Scope, serverIds } from "./scope.ts";
import { type Mail, SentMessages } from "./sent-messages.ts";
import {
  type Action,
  type MessageNumbers,
  type ServerState,
  ServerStates,
} from "./server-states.ts";

/** An input to a server: either an action or the number of an incoming message. */
export type Input = number | Action;

/** The sides that a server can reach by receiving one sender's messages. */
export type Effects = {
  /**
   * The side reached by delivering every message whose only effect is a response, or undefined if
   * there aren't any.
   */
  readonly replied: number | undefined;
  /** The sides reached by delivering a single message, excluding messages that have no effect. */
  readonly next: readonly number[];
};

/** Numbers and caches all of one server's sides. */
export class ServerSides {
  readonly id: string;
  readonly #scope: Scope;
  readonly #servers: ServerStates;
  readonly #sent: SentMessages;
  /** Each side's state number and sent-message set number, indexed by side. */
  readonly #stateOf: number[] = [];
  readonly #sentOf: number[] = [];
  /**
   * Each side's outgoing mail for each recipient. It's stored as one flat array because that's
   * fastest for the search to read.
   */
  readonly #mails: Mail[] = [];
  readonly #numbers = new Map<string, number>();
  /** Caches the next side for each side and input. */
  readonly #steps: Map<Input, number>[] = [];
  /** Caches the result of `afterActions` for each side. Filled in lazily. */
  readonly #afterActions: (readonly number[] | undefined)[] = [];
  /** Caches the result of `effects` for each side and mail. */
  readonly #effects: Map<Mail, Effects>[] = [];

  constructor(id: string, scope: Scope, messages: MessageNumbers) {
    this.id = id;
    this.#scope = scope;
    this.#servers = new ServerStates(id, scope, messages);
    this.#sent = new SentMessages(messages);
  }

  /** The number of distinct server states, ignoring the messages that were sent. */
  get stateCount(): number {
    return this.#servers.states.length;
  }

  /** Returns the side that the search starts from. */
  start(): number {
    return this.#numberOf(this.#servers.start(), 0);
  }

  /** Returns the number of the server state that the given side contains. */
  stateNumber(side: number): number {
    return this.#stateOf[side] ?? 0;
  }

  state(number: number): ServerState {
    const state = this.#servers.states[number];
    if (state === undefined) throw new Error(`no state ${number} of ${this.id}`);
    return state;
  }

  /** Returns the actions that the server can take from the given side. */
  actions(side: number): readonly Action[] {
    return this.#servers.actions(this.stateNumber(side));
  }

  /**
   * Returns the messages that this server has sent to `receiver`, which is an index into
   * `serverIds`.
   */
  sentTo(side: number, receiver: number): Mail {
    const mail = this.#mails[side * serverIds.length + receiver];
    if (mail === undefined) throw new Error(`no side ${side} of ${this.id}`);
    return mail;
  }

  /** Returns the side that results from applying `input`. */
  after(side: number, input: Input): number {
    const known = this.#steps[side]?.get(input);
    if (known !== undefined) return known;
    const transition = this.#servers.after(this.stateNumber(side), input);
    const sent = this.#sent.with(this.#sentOf[side] ?? 0, transition.sent);
    const next = this.#numberOf(
      this.#servers.withoutRepetition(transition.state, this.#sent.all(sent)),
      sent,
    );
    this.#steps[side]?.set(input, next);
    return next;
  }

  /** Returns the side that results from each possible action. */
  afterActions(side: number): readonly number[] {
    this.#afterActions[side] ??= this.actions(side).map((action) => this.after(side, action));
    return this.#afterActions[side];
  }

  effects(side: number, mail: Mail): Effects {
    const known = this.#effects[side]?.get(mail);
    if (known !== undefined) return known;
    const effects = this.#effectsOf(side, mail);
    this.#effects[side]?.set(mail, effects);
    return effects;
  }

  #effectsOf(side: number, { messages }: Mail): Effects {
    const isReply = (next: number) => this.stateNumber(next) === this.stateNumber(side);
    let replied = side;
    for (const message of messages) {
      const next = this.after(replied, message);
      if (isReply(next)) replied = next;
    }
    if (replied !== side && this.#scope.isLiteral !== true) return { replied, next: [] };
    const next = messages
      .map((message) => this.after(side, message))
      .filter((each) => each !== side);
    return { replied: undefined, next: [...new Set(next)] };
  }

  #numberOf(state: number, sent: number): number {
    const key = `${state}:${sent}`;
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    const number = this.#stateOf.push(state) - 1;
    this.#sentOf.push(sent);
    this.#mails.push(...this.#sent.mails(sent));
    this.#numbers.set(key, number);
    this.#steps.push(new Map());
    this.#afterActions.push(undefined);
    this.#effects.push(new Map());
    return number;
  }
}
