// The definition of a state machine, tried on counters and registers with all ways to name a call.
import { stateMachineConformance } from "@quorate/contracts/conformance";
import { describe, test } from "vitest";
import {
  type CallName,
  encodeCall,
  encodeCloseSession,
  encodeOpenSession,
  ReplicatedState,
} from "../src/index.ts";
import { service } from "./service-state.ts";

const keys = ["a", "b", "ä", "__proto__"];
const values = [
  1,
  2.5,
  "text",
  null,
  JSON.parse('{"a":[1,{"b":true}],"__proto__":2}'),
  [new Uint8Array([1, 2])],
  2n ** 40n,
];

stateMachineConformance(
  { describe, test },
  {
    name: "ReplicatedState",
    newMachine: () => new ReplicatedState(service),
    command: (random) => {
      const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T;
      const key = pick(keys);
      const value = pick(values);
      return pick([
        () =>
          encodeCall(
            { path: "counters.add", input: { name: key, by: pick([1, -3, 2 ** 53 - 1, 0.5]) } },
            nameFrom(random),
          ),
        () => encodeCall({ path: "registers.put", input: { key, value } }, nameFrom(random)),
        () =>
          encodeCall(
            { path: "registers.put", input: { key, value, expected: "absent" } },
            nameFrom(random),
          ),
        () =>
          encodeCall(
            { path: "registers.compareAndSet", input: { key, expected: 1, value } },
            nameFrom(random),
          ),
        () => encodeCall({ path: "registers.remove", input: { key } }, nameFrom(random)),
        () => encodeOpenSession(),
        () => encodeCloseSession(1 + Math.floor(random() * 20)),
        () => due(random),
        () => new Uint8Array([1, 2, 3]),
      ])();
    },
    queries: keys.flatMap((key) => [
      { path: "counters.get", input: key },
      { path: "registers.get", input: key },
      { path: "registers.all" },
    ]),
  },
);

function nameFrom(random: () => number): CallName | undefined {
  const number = 1 + Math.floor(random() * 20);
  if (random() < 0.3) return { key: `key-${number}` };
  return random() < 0.5
    ? { session: number, sequence: 1 + (number % 4), acknowledgedBelow: 1 + (number % 3) }
    : undefined;
}

/** The entry of some leader: time, and at first the rules. */
function due(random: () => number): Uint8Array {
  const leader = new ReplicatedState(service, {
    limits: { keyWindowMs: 1 + Math.floor(random() * 1000) },
  });
  return leader.due(Math.floor(random() * 10_000)) ?? new Uint8Array();
}
