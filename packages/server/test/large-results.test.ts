// The calls of one turn share a request, but their results need not fit into one message.
import { connect } from "@quorate/client";
import { memoryLogStorage } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { defineState } from "@quorate/state";
import { expect, test } from "vitest";
import { serve } from "../src/index.ts";

const strings = defineState({
  tables: {},
  commands: { make: (_tables, length: number) => "x".repeat(length) },
});

test("large results that arrive one by one also arrive for the calls of one turn", async () => {
  const options = { cluster: "c", state: { strings }, storage: memoryLogStorage() };
  await using node = await startNode({ ...options, onEvent: () => {} });
  await node.ready();
  await using service = await serve(node, { client: { host: "127.0.0.1", port: 0 } });
  await using client = connect<typeof options.state>({ endpoints: [service.clientUrl ?? ""] });
  const lengths = [1, 2_000_000, 2_200_000, 1];
  const results = await Promise.all(lengths.map((length) => client.call.strings.make(length)));
  expect(results.map(({ length }) => length)).toEqual(lengths);
});
