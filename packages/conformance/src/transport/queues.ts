// Helpers for the tests that fill a transport's send queue or exceed its size limit.

import type { DropReason, Message } from "@quorate/contracts";
import { appendRequest } from "../codec/sample-envelopes.ts";
import { assertThat, eventually } from "../harness.ts";
import type { TestNode } from "./test-node.ts";

/**
 * Sends many large messages to a peer that's down, then starts it and checks that only a limited
 * number were queued.
 */
export async function assertBoundedQueue(
  n1: TestNode,
  startPeer: () => Promise<TestNode>,
): Promise<void> {
  const megabyte = appendRequest(Math.min(2 ** 20, n1.transport.maxMessageBytes / 2));
  for (let count = 0; count < 200; count += 1) n1.send(megabyte);
  const n2 = await startPeer();
  await n1.reach(n2);
  await openAppendLane(n1, n2);
  assertThat(
    countLarge(n2) <= 64,
    `at most 64 of the 200 large messages are queued, but ${countLarge(n2)} were delivered`,
  );
}

/**
 * Makes sure that the append lane is connected, by sending one-byte entries from n1 to n2 until one
 * arrives.
 */
export async function openAppendLane(n1: TestNode, n2: TestNode): Promise<void> {
  const countSmall = () => n2.messages.filter((message) => entryBytes(message) === 1).length;
  const known = countSmall();
  await eventually(() => {
    n1.send(appendRequest(1));
    return countSmall() > known;
  }, 'a message from "n1" reaches "n2" on the append lane');
}

export function untilDropped({ events }: TestNode, reason: DropReason): Promise<void> {
  const isReported = () =>
    events.some((one) => one.type === "messagesDropped" && one.reason === reason && one.count > 0);
  return eventually(isReported, `the transport emits \`messagesDropped\` with reason "${reason}"`);
}

/**
 * Counts the append requests that a node has received, ignoring the probes from `openAppendLane`.
 */
export function countLarge({ messages }: TestNode): number {
  return messages.filter((message) => message.type === "appendRequest" && entryBytes(message) !== 1)
    .length;
}

export function entryBytes(message: Message): number {
  return message.type === "appendRequest"
    ? message.entries.reduce((sum, { data }) => sum + data.length, 0)
    : 0;
}
