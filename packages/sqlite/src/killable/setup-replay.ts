// Repeats the calls of the option `setup` in a read process. Each of its functions becomes a
// function that calls the node, and waits for the result.

import type { AggregateOptions, DatabaseSync, SQLInputValue } from "node:sqlite";
import type { Setup } from "../sql/connection.ts";
import type { BlockingChannel } from "./channel.ts";
import type { Completion, RemoteFunction, SetupStep } from "./protocol.ts";

export function replaySetup(steps: readonly SetupStep[], channel: BlockingChannel): Setup {
  return (connection) => {
    for (const step of steps) replay(step, connection, channel);
  };
}

function replay(step: SetupStep, connection: DatabaseSync, channel: BlockingChannel): void {
  if (step.method === "function") {
    connection.function(step.name, step.flags, stubOf(step.body, channel));
  } else if (step.method === "aggregate") {
    const stubs = Object.entries(step.parts).map(([name, part]) => [name, stubOf(part, channel)]);
    const options: AggregateOptions = { ...step.flags, ...Object.fromEntries(stubs) };
    connection.aggregate(step.name, options);
  } else {
    Reflect.apply(connection[step.method], connection, step.args);
  }
}

function stubOf({ id, length }: RemoteFunction, channel: BlockingChannel): () => SQLInputValue {
  const stub = (...args: unknown[]): unknown => {
    channel.send({ type: "call", id, args });
    // The same release has written it.
    const completion = channel.receive() as Completion;
    if (completion.type === "threw") throw new Error("a function of setup has thrown");
    return completion.type === "promised" ? Promise.resolve() : completion.value;
  };
  // `node:sqlite` checks the value, as it does in the node.
  return Object.defineProperty(stub, "length", { value: length }) as () => SQLInputValue;
}
