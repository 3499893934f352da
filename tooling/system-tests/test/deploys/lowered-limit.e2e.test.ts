// A node that's missing a large entry catches up, even though the transport can no longer carry it.

import { msgpackCodec } from "@quorate/codec-msgpack";
import { openDatabase } from "@quorate/sqlite";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { tcp } from "@quorate/transport-tcp";
import { assert, expect, onTestFinished, test } from "vitest";
import { defineState, start, table } from "quorate";

const TEXT_LENGTH = 300_000;
const texts = defineState({
  tables: { texts: table<string>("texts") },
  commands: {
    set({ texts }, text: string) {
      texts.set("text", text);
    },
  },
  queries: { length: ({ texts }) => texts.get("text")?.length },
});

type Place = { id: string; members: Record<string, string>; data: string };
type Options = Place & { transport: ReturnType<typeof tcp>; onEvent: () => void };
type Closable = { ready(): Promise<unknown>; close(): Promise<void> };

/** Writes while the third node is down, then restarts all three with a lower limit. */
async function missLargeWrite<Node extends Closable>(
  open: (options: Options) => Promise<Node>,
  write: (node: Node) => Promise<unknown>,
): Promise<Node> {
  const ports = await findFreePorts(3);
  const members = Object.fromEntries(ports.map((port, at) => [`n${at}`, `127.0.0.1:${port}`]));
  const places = Object.keys(members).map((id) => ({ id, members, data: temporaryDirectory() }));
  const openAll = (maxMessageBytes: number) => {
    const opening = places.map(async (place) => {
      const transport = tcp({ codec: msgpackCodec(), limits: { maxMessageBytes } });
      const node = await open({ ...place, transport, onEvent: () => {} });
      onTestFinished(() => node.close());
      await node.ready();
      return node;
    });
    return Promise.all(opening);
  };
  const [first, second, third] = await openAll(2 ** 23);
  await third?.close();
  assert(first !== undefined);
  await write(first);
  await Promise.all([first.close(), second?.close()]);
  const [, , returned] = await openAll(65_536);
  assert(returned !== undefined);
  return returned;
}

test.each([false, true])("tables catch up (worker: %s)", async (worker) => {
  const node = await missLargeWrite(
    (options) => start({ state: { texts }, worker, ...options }),
    ({ call }) => call.texts.set("x".repeat(TEXT_LENGTH)),
  );
  expect(await node.read.texts.length()).toBe(TEXT_LENGTH);
});

test("a database catches up", async () => {
  const db = await missLargeWrite(openDatabase, async (writer) => {
    await writer.migrate(["create table pictures (data blob)"]);
    await writer.sql`insert into pictures values (randomblob(${TEXT_LENGTH}))`;
  });
  expect(await db.sql`select length(data) as size from pictures`).toEqual([{ size: TEXT_LENGTH }]);
});
