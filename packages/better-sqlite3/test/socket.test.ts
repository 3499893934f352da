// The messages between a guest and its host arrive whole and in order, or not at all.

import type { Socket } from "node:net";
import { PassThrough, Readable } from "node:stream";
import { expect, test } from "vitest";
import { readMessages, writeMessage } from "../src/supervisor/socket.ts";

function bytesOf(...messages: unknown[]): Buffer {
  const stream = new PassThrough();
  return Buffer.concat(
    messages.map((message) => {
      writeMessage(stream as unknown as Socket, message);
      return stream.read();
    }),
  );
}

async function messagesIn(chunks: readonly Buffer[]): Promise<unknown[]> {
  const messages: unknown[] = [];
  await readMessages(Readable.from(chunks) as Socket, (message) => void messages.push(message));
  return messages;
}

test.for([1, 5, 7, 20, 1000])("messages arrive in chunks of %i bytes", async (size) => {
  const messages = [{ row: [2n ** 62n, "é", Uint8Array.of(1)] }, undefined, new Map([["a", null]])];
  const bytes = bytesOf(...messages);
  const length = Math.ceil(bytes.length / size);
  const chunks = Array.from({ length }, (_, at) => bytes.subarray(at * size, (at + 1) * size));

  expect(await messagesIn(chunks)).toEqual(messages);
});

test("the unfinished message of a killed process is dropped", async () => {
  expect(await messagesIn([bytesOf("first", "second").subarray(0, -1)])).toEqual(["first"]);
});

test("no message is accepted after corrupt bytes", async () => {
  const chunks = [bytesOf("first"), Buffer.alloc(8), bytesOf("second")];

  expect(await messagesIn(chunks)).toEqual(["first"]);
});
