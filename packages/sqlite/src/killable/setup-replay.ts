// Replays the calls recorded from the `setup` option in another thread or process. User-defined
// functions can't leave the node's thread, so each one is replaced with a stub.

import type { AggregateOptions, DatabaseSync, SQLInputValue } from "node:sqlite";
import type { Setup } from "../sql/connection.ts";
import type { RemoteFunction, SetupStep } from "./protocol.ts";

/** Called in place of the user-defined function with the given ID. */
type CallFunction = (id: number, args: unknown[]) => unknown;

export function replaySetup(steps: readonly SetupStep[], call: CallFunction): Setup {
  return (connection) => {
    for (const step of steps) replay(step, connection, call);
  };
}

function replay(step: SetupStep, connection: DatabaseSync, call: CallFunction): void {
  if (step.method === "function") {
    connection.function(step.name, step.flags, stubOf(step.body, call));
  } else if (step.method === "aggregate") {
    const stubs = Object.entries(step.parts).map(([name, part]) => [name, stubOf(part, call)]);
    const options: AggregateOptions = { ...step.flags, ...Object.fromEntries(stubs) };
    connection.aggregate(step.name, options);
  } else {
    Reflect.apply(connection[step.method], connection, step.args);
  }
}

function stubOf({ id, length }: RemoteFunction, call: CallFunction): () => SQLInputValue {
  const stub = (...args: unknown[]): unknown => call(id, args);
  // The cast is safe because `node:sqlite` validates the return value, just as it does in the node.
  return Object.defineProperty(stub, "length", { value: length }) as () => SQLInputValue;
}
