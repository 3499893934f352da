// The grammar for the actions in a step's `do` list.
import type { Action } from "../cluster/action.ts";
import { protections } from "../cluster/cluster.ts";
import type { Command } from "../cluster/state-machine.ts";
import { type Grammar, oneOf } from "./grammar.ts";

export const actions: Grammar<Action> = {
  "stop NODE": (id) => ({ type: "stop", id }),
  "start NODE": (id) => ({ type: "start", id }),
  "fire NODE": (id) => ({ type: "fire", id }),
  "favour NODE": (id) => ({ type: "favour", id }),
  "compact NODE": (id) => ({ type: "compact", id }),
  "isolate NODE": (id) => ({ type: "isolate", id }),
  "reconnect NODE": (id) => ({ type: "reconnect", id }),
  "cut NODE NODE": (one, other) => ({ type: "cut", link: [one, other] }),
  "mend NODE NODE": (one, other) => ({ type: "mend", link: [one, other] }),
  "drop NODE to NODE": (from, to) => ({
    type: "drop",
    isLost: ({ message }) => message.from === from && message.to === to,
  }),
  "switch WORDS on": (name) => switchTo(name, true),
  "switch WORDS off": (name) => switchTo(name, false),
  "x = NUMBER at NODE": (operand, to) => write("=", operand, to),
  "x += NUMBER at NODE": (operand, to) => write("+=", operand, to),
  "read at NODE": (to) => ({ type: "call", to, request: { kind: "read" } }),
  "stale read at NODE": (to) => ({ type: "call", to, request: { kind: "stale read" } }),
  "retry at NODE": (to) => ({ type: "retry", to }),
};

function switchTo(name: string, isOn: boolean): Action {
  return { type: "switch", protection: oneOf(protections, name), isOn };
}

function write(operator: Command["operator"], operand: string, to: string): Action {
  return { type: "call", to, request: { kind: "write", operator, operand: Number(operand) } };
}
