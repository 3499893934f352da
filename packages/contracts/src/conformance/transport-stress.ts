// Tests of transports under overload and with invalid input, and of leaked handles.

import { assertEqual, assertThat, eventually, skipTest, type TestFramework } from "./harness.ts";
import {
  append,
  heartbeat,
  sessionTest,
  type TestServer,
  type TransportConformance,
  TransportSession,
} from "./transport-session.ts";

/** Declares the tests of queue limits, invalid input and leaked handles. */
export function declareStress(framework: TestFramework, options: TransportConformance): void {
  declareBackPressure(framework, options);
  declareNoise(framework, options);
  declareLeftovers(framework, options);
}

function declareBackPressure(framework: TestFramework, options: TransportConformance): void {
  sessionTest(framework, options, {
    title: "drops and counts messages that exceed its queue, and continues",
    skipReason: options.hasNoSizeLimit,
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      await session.untilDelivered(n1, n2);
      const dataBytes = Math.floor(Math.min(2 ** 20, n1.transport.maxMessageBytes / 2));
      const large = append({ from: "n1", to: "n2", dataBytes });
      const sent = Math.ceil(2 ** 27 / dataBytes);
      // Send all messages in one turn of the event loop, so that none can leave the queue meanwhile.
      for (let count = 0; count < sent; count += 1) n1.transport.send(large);
      await eventually(() => dropped(n1) > 0, "an event messagesDropped with the reason queueFull");
      await session.untilDelivered(n1, n2);
      const arrived = n2.messages.filter((message) => message.type === "appendRequest").length;
      assertThat(arrived < sent, `of ${sent} messages of ${dataBytes} bytes, all were kept`);
    },
  });
}

function declareNoise(framework: TestFramework, options: TransportConformance): void {
  const title = "reports invalid data, delivers nothing of it, and continues";
  if (options.sendNoise === undefined) {
    skipTest(framework, { title, reason: "this transport receives no bytes from outside" });
    return;
  }
  const { sendNoise } = options;
  sessionTest(framework, options, {
    title,
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      await session.untilDelivered(n1, n2);
      const known = n2.messages.filter((message) => message.type !== "heartbeatRequest").length;
      for (const noise of noises()) await sendNoise(n2, noise);
      await eventually(() => n2.events.some((event) => event.type === "garbageReceived"), "an event garbageReceived");
      await session.untilDelivered(n1, n2);
      const after = n2.messages.filter((message) => message.type !== "heartbeatRequest").length;
      assertEqual(after, known, "messages delivered from invalid data");
    },
  });
}

function declareLeftovers(framework: TestFramework, options: TransportConformance): void {
  const title = "leaves nothing open when it is closed";
  if (options.openHandles === undefined) {
    skipTest(framework, { title, reason: "this transport has no handles to count" });
    return;
  }
  const { openHandles } = options;
  framework.test(title, async () => {
    const before = await settled(openHandles);
    const session = new TransportSession(await options.newNetwork());
    const [n1, n2] = [await session.start("n1"), await session.start("n2")];
    await session.untilDelivered(n1, n2);
    await session.untilDelivered(n2, n1);
    // A peer that never starts: connection attempts to it must end too.
    n1.transport.send(heartbeat({ from: "n1", to: "n9", round: 1 }));
    const whileOpen = openHandles();
    await session.close();
    assertThat(whileOpen > before, "openHandles counts the handles of running transports");
    await eventually(() => openHandles() <= before, `no more than the ${before} handles from before are open`);
  });
}

/** Returns the smallest of ten counts: handles of previous tests may take a few turns to close. */
async function settled(openHandles: () => number): Promise<number> {
  const counts: number[] = [];
  await eventually(() => counts.push(openHandles()) >= 10, "ten counts of the open handles");
  return Math.min(...counts);
}

function dropped(server: TestServer): number {
  return server.events.reduce(
    (sum, event) => sum + (event.type === "messagesDropped" && event.reason === "queueFull" ? event.count : 0),
    0,
  );
}

/** Returns invalid inputs: a request of another protocol, zeros, maximum values, and a sequence of bytes. */
function noises(): readonly Uint8Array[] {
  return [
    new TextEncoder().encode("GET / HTTP/1.1\r\nHost: example\r\n\r\n"),
    new Uint8Array(64),
    new Uint8Array(64).fill(0xff),
    Uint8Array.from({ length: 5000 }, (_value, position) => position % 256),
  ];
}
