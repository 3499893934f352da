// Visits every cluster state that's reachable within a scope. At each step, any server can act or
// any message that has ever been sent can arrive, so messages may be duplicated and reordered. The
// search is breadth-first so that it reports a short path to a violation.

import type { Message } from "../../src/index.ts";
import { textOf } from "./copying.ts";
import { checkInvariants, type View, viewOf } from "./cluster-invariants.ts";
import { type Scope, serverIds } from "./scope.ts";
import type { Mail } from "./sent-messages.ts";
import { type Effects, ServerSides } from "./server-sides.ts";
import { MessageNumbers } from "./server-states.ts";
import { StateTable } from "./state-table.ts";

export type Findings = {
  /** The number of distinct cluster states visited. */
  readonly states: number;
  /** The number of distinct single-server states, which are combined to form the cluster states. */
  readonly serverStates: number;
  /**
   * The number of distinct cluster states, counting only the fields that the invariants depend on.
   */
  readonly views: number;
  /** The invariant that was violated, if any, and the steps that led to the violation. */
  readonly violation: { readonly invariant: string; readonly story: readonly string[] } | undefined;
};

/** A cluster state, represented by the side numbers of n1, n2 and n3 (see server-sides.ts). */
type Sides = [number, number, number];

/** Searches the whole scope, stopping early if an invariant is violated. */
export function search(scope: Scope, maxStates = Number.POSITIVE_INFINITY): Findings {
  return new Search(scope).run(maxStates);
}

class Search {
  readonly #messages = new MessageNumbers();
  readonly #servers: readonly [ServerSides, ServerSides, ServerSides];
  readonly #scope: Scope;
  readonly #states = new StateTable();
  /** Caches the view number for each server and state number. Many states share the same view. */
  readonly #viewOfState: readonly [number[], number[], number[]] = [[], [], []];
  readonly #viewNumbers = new Map<string, number>();
  readonly #views: View[] = [];
  /** Combinations of three views that have already been checked against the invariants. */
  readonly #checked = new StateTable();

  constructor(scope: Scope) {
    this.#scope = scope;
    const sidesOf = (id: string) => new ServerSides(id, scope, this.#messages);
    const [n1, n2, n3] = serverIds;
    this.#servers = [sidesOf(n1), sidesOf(n2), sidesOf(n3)];
  }

  run(maxStates: number): Findings {
    const [n1, n2, n3] = this.#servers;
    this.#states.add(n1.start(), n2.start(), n3.start(), 0);
    let violation: Findings["violation"];
    // New states are appended to the table, so it doubles as the breadth-first queue.
    for (let place = 0; place < this.#states.size && violation === undefined; place++) {
      if (this.#states.size >= maxStates) break;
      violation = this.#visit(place);
    }
    const serverStates = this.#servers.reduce((sum, { stateCount }) => sum + stateCount, 0);
    return { states: this.#states.size, serverStates, views: this.#checked.size, violation };
  }

  /**
   * Adds every state that's reachable in one step, in which a server either acts or receives a
   * message.
   */
  #visit(place: number): Findings["violation"] {
    const sides = this.#sidesAt(place);
    try {
      for (let who = 0; who < sides.length; who++) {
        for (const next of this.#server(who).afterActions(sides[who] ?? 0)) {
          this.#reach(replaced(sides, who, next), sides, place);
        }
        for (let sender = 0; sender < sides.length; sender++) {
          if (sender === who) continue;
          for (const next of this.#effects(who, sender, sides).next) {
            this.#reach(replaced(sides, who, next), sides, place);
          }
        }
      }
    } catch (error) {
      const invariant = error instanceof Error ? error.message : String(error);
      return { invariant, story: [...this.#story(place), this.#fatalStep(sides)] };
    }
    return undefined;
  }

  /** Adds a state and checks its invariants, unless it has been seen before. */
  #reach(reached: Sides, before: Sides, placeBefore: number): void {
    const sides = this.#scope.isLiteral === true ? reached : this.#afterReplies(reached, before);
    if (this.#states.add(sides[0], sides[1], sides[2], placeBefore)) this.#check(sides);
  }

  /**
   * Immediately delivers every message whose only effect is to trigger a response. This can't hide
   * any states, because the response doesn't have to arrive, so anything that could happen without
   * it can still happen.
   *
   * All of these messages have already been delivered in the `before` state, so we only need to
   * look at servers whose side or incoming mail has changed.
   */
  #afterReplies(sides: Sides, before: Sides): Sides {
    for (let who = 0; who < sides.length; who++) {
      for (let sender = 0; sender < sides.length; sender++) {
        if (sender === who) continue;
        const isSameMail = this.#mail(who, sender, sides) === this.#mail(who, sender, before);
        if (isSameMail && sides[who] === before[who]) continue;
        const { replied } = this.#effects(who, sender, sides);
        if (replied !== undefined) return this.#afterReplies(replaced(sides, who, replied), before);
      }
    }
    return sides;
  }

  #effects(who: number, sender: number, sides: Sides): Effects {
    return this.#server(who).effects(sides[who] ?? 0, this.#mail(who, sender, sides));
  }

  #mail(who: number, sender: number, sides: Sides): Mail {
    return this.#server(sender).sentTo(sides[sender] ?? 0, who);
  }

  #check(sides: Sides): void {
    const [a, b, c] = [
      this.#viewNumber(0, sides[0]),
      this.#viewNumber(1, sides[1]),
      this.#viewNumber(2, sides[2]),
    ];
    if (this.#checked.add(a, b, c, 0)) this.#checkViews([a, b, c]);
  }

  #checkViews(numbers: readonly number[]): void {
    checkInvariants(numbers.flatMap((number) => this.#views[number] ?? []));
  }

  #viewNumber(who: number, side: number): number {
    const server = this.#server(who);
    const state = server.stateNumber(side);
    const known = this.#viewOfState[who]?.[state];
    if (known !== undefined) return known;
    const view = viewOf(server.id, server.state(state), this.#scope.configuration);
    const text = JSON.stringify(view);
    const number = this.#viewNumbers.get(text) ?? this.#views.push(view) - 1;
    this.#viewNumbers.set(text, number);
    const views = this.#viewOfState[who];
    if (views !== undefined) views[state] = number;
    return number;
  }

  #story(to: number): readonly string[] {
    const story: string[] = [];
    for (let place = to; place !== 0; place = this.#states.before(place)) {
      story.push(
        this.#stepBetween(this.#sidesAt(this.#states.before(place)), this.#sidesAt(place)),
      );
    }
    return story.toReversed();
  }

  #stepBetween(before: Sides, after: Sides): string {
    for (const { step, reached } of this.#steps(before)) {
      if (reached().every((part, which) => part === after[which])) return step;
    }
    throw new Error("nothing leads from one state to the next");
  }

  /** Describes the step that leads from `before` to an invariant violation. */
  #fatalStep(before: Sides): string {
    for (const { step, reached } of this.#steps(before)) {
      try {
        this.#checkViews(reached().map((side, who) => this.#viewNumber(who, side)));
      } catch {
        return step;
      }
    }
    return "messages get a response";
  }

  /** Returns every step that's possible from the given state, along with its description. */
  #steps(sides: Sides): readonly { readonly step: string; readonly reached: () => Sides }[] {
    return this.#servers.flatMap((server, who) => {
      const side = sides[who] ?? 0;
      const mails = sides.map((_, sender) => this.#mail(who, sender, sides).messages);
      return [...server.actions(side), ...mails.flat()].map((input) => ({
        step:
          typeof input === "number"
            ? arrival(this.#messages.message(input))
            : `${server.id} ${input}`,
        reached: () => this.#afterReplies(replaced(sides, who, server.after(side, input)), sides),
      }));
    });
  }

  #server(who: number): ServerSides {
    const server = this.#servers[who];
    if (server === undefined) throw new Error(`no server ${who}`);
    return server;
  }

  #sidesAt(place: number): Sides {
    return [this.#states.part(place, 0), this.#states.part(place, 1), this.#states.part(place, 2)];
  }
}

function replaced(sides: Sides, who: number, side: number): Sides {
  return [who === 0 ? side : sides[0], who === 1 ? side : sides[1], who === 2 ? side : sides[2]];
}

function arrival({ type, from, to, ...rest }: Message): string {
  return `${to} gets ${type} of ${from} ${textOf(rest)}`;
}
