// Tests how a transport handles broken TCP connections. `close` shuts a connection down cleanly,
// but killing a process resets it and can leave a message half sent.

import { appendRequest } from "../codec/sample-envelopes.ts";
import { assertEqual, eventually, range, withDeadline } from "../harness.ts";
import { noises } from "./foreign-data.ts";
import { connected, REDIAL_RULE } from "./links.ts";
import { Relay } from "./relay.ts";
import type { TransportSession, TransportSuite } from "./session.ts";
import { whyNoTcp } from "./setup.ts";
import { assertOnlyMarkers } from "./test-node.ts";

/**
 * Each connection uses two file descriptors in this process, and the total has to stay under
 * macOS's default limit of 256.
 */
const SILENT_CONNECTIONS = 101;

export function declareBrokenConnections({ lawUnless, options }: TransportSuite): void {
  const law = lawUnless(whyNoTcp(options));

  law("reconnects each time that a connection is reset", async (session) => {
    const { n1, n2, relay } = await connectThroughRelay(session);
    for (const count of range(1, 2)) {
      const reset = () => relay.endAll("reset");
      if (options.hasNoPeerLinks !== undefined) reset();
      else await n1.expectEvent(connected, `${REDIAL_RULE}, after reset ${count}`, reset);
      await n1.reach(n2, "after a reset: a transport reconnects");
    }
  });

  for (const ending of ["reset", "close"] as const) {
    law(`discards half a message after a ${ending} of its connection`, async (session) => {
      const { n1, n2, relay } = await connectThroughRelay(session);
      const sent = appendRequest(Math.min(20_000, n1.transport.maxMessageBytes / 2));
      relay.cutAfter(1000, ending);
      await eventually(() => {
        n1.send(sent);
        return !relay.isCutPending;
      }, "messages pass through the address that setPeers gave");
      await eventually(() => {
        n1.send(sent);
        return n2.payload().length > 0;
      }, "a transport reconnects after half a message, and a whole message arrives");
      for (const message of n2.payload()) assertEqual(message, sent, "a message after half of one");
    });
  }

  // Garbage on a new connection is rejected during the handshake, so it doesn't exercise the code
  // that parses messages.
  law("continues after noise inside an established connection", async (session) => {
    const { n1, n2, relay } = await connectThroughRelay(session);
    for (const noise of noises) {
      await relay.inject(noise);
      // Close the connection, because the garbage might look like the start of a long message and
      // leave the receiver waiting for the rest.
      relay.endAll("close");
      await n1.reach(n2, "after noise inside a connection: a transport reconnects");
    }
    assertOnlyMarkers(n2, "no message is delivered from invalid data");
  });

  law("delivers messages whose bytes arrive one by one", async (session) => {
    const { n1, n2, relay } = await connectThroughRelay(session);
    relay.splitsBytes = true;
    n1.sendHeartbeats("n2", 1, 2, 3);
    await eventually(
      () => n2.payload().length === 3,
      "a message may arrive in any number of reads",
    );
  });

  law("continues after dialling a program of another protocol", async ({ start, sockets }) => {
    const n1 = await start("n1");
    let hasEnded = false;
    const address = await sockets.listen((socket) => {
      socket.resume().end("HTTP/1.1 400 Bad Request\r\n\r\n");
      socket.on("close", () => {
        hasEnded = true;
      });
    });
    n1.setAddresses({ n2: address });
    n1.sendHeartbeats("n2", 1);
    await eventually(
      () => hasEnded,
      "a transport closes a connection that the other end has ended",
    );
    const n2 = await start("n2");
    n1.setPeers(["n2"]);
    await n1.reach(n2);
    assertOnlyMarkers(n1, "no message is delivered from invalid data");
  });

  law("accepts a peer while many connections send nothing", async ({ start, sockets }) => {
    const n2 = await start("n2");
    const silent = range(1, SILENT_CONNECTIONS).map(() => sockets.connect(n2.address));
    await eventually(
      () => silent.every((socket) => !socket.connecting),
      "a transport listens at its address",
    );
    const n1 = await start("n1");
    await n1.reach(n2, "beside silent connections: unknown senders never lock a peer out");
  });

  law("can be closed while the other ends of its connections hang", async (session) => {
    const { n1, n2, relay } = await connectThroughRelay(session);
    const silent = session.sockets.connect(n2.address);
    await eventually(() => !silent.connecting, "a transport listens at its address");
    await n1.reach(n2);
    relay.isStalled = true;
    const large = appendRequest(Math.min(2 ** 20, n1.transport.maxMessageBytes / 2));
    for (let count = 0; count < 16; count += 1) n1.send(large);
    await withDeadline(n2.transport.close(), "close does not wait for incoming connections to end");
    await withDeadline(n1.transport.close(), "close does not wait for a peer that reads nothing");
  });
}

/** Starts n1 and n2, routing n1's connections to n2 through a relay. */
async function connectThroughRelay({ start, sockets }: TransportSession) {
  const n1 = await start("n1");
  n1.setPeers([]);
  const n2 = await start("n2");
  // Stop n2 from dialling n1. Otherwise n1 could bypass the relay by reusing that connection.
  n2.setPeers([]);
  const relay = new Relay(sockets, n2.address);
  n1.setAddresses({ n2: await relay.listen() });
  await n1.reach(n2);
  return { n1, n2, relay };
}
