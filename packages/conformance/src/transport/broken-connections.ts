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

  law("reconnects every time a connection is reset", async (session) => {
    const { n1, n2, relay } = await connectThroughRelay(session);
    for (const count of range(1, 2)) {
      const reset = () => relay.endAll("reset");
      if (options.hasNoPeerLinks !== undefined) reset();
      else await n1.expectEvent(connected, `${REDIAL_RULE} after connection reset ${count}`, reset);
      await n1.reach(n2, "after a connection reset (the transport must reconnect)");
    }
  });

  for (const ending of ["reset", "close"] as const) {
    law(`discards a partial message after a connection ${ending}`, async (session) => {
      const { n1, n2, relay } = await connectThroughRelay(session);
      const sent = appendRequest(Math.min(20_000, n1.transport.maxMessageBytes / 2));
      relay.cutAfter(1000, ending);
      await eventually(() => {
        n1.send(sent);
        return !relay.isCutPending;
      }, "messages are sent to the address passed to `setPeers`");
      await eventually(() => {
        n1.send(sent);
        return n2.payload().length > 0;
      }, "the transport reconnects after a partial message and delivers a complete one");
      for (const message of n2.payload()) {
        assertEqual(message, sent, "the message received after a partial one");
      }
    });
  }

  // Garbage on a new connection is rejected during the handshake, so it doesn't exercise the code
  // that parses messages.
  law("recovers from garbage on an established connection", async (session) => {
    const { n1, n2, relay } = await connectThroughRelay(session);
    for (const noise of noises) {
      await relay.inject(noise);
      // Close the connection, because the garbage might look like the start of a long message and
      // leave the receiver waiting for the rest.
      relay.endAll("close");
      await n1.reach(
        n2,
        "after garbage on an established connection (the transport must reconnect)",
      );
    }
    assertOnlyMarkers(n2, "invalid data is never delivered as a message");
  });

  law("delivers messages that arrive one byte at a time", async (session) => {
    const { n1, n2, relay } = await connectThroughRelay(session);
    relay.splitsBytes = true;
    n1.sendHeartbeats("n2", 1, 2, 3);
    await eventually(
      () => n2.payload().length === 3,
      "messages are reassembled when they're split across several reads",
    );
  });

  law(
    "recovers from connecting to a server that speaks a different protocol",
    async ({ start, sockets }) => {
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
        "the transport closes a connection once the other end has closed it",
      );
      const n2 = await start("n2");
      n1.setPeers(["n2"]);
      await n1.reach(n2);
      assertOnlyMarkers(n1, "invalid data is never delivered as a message");
    },
  );

  law("accepts a peer while many idle connections are open", async ({ start, sockets }) => {
    const n2 = await start("n2");
    const silent = range(1, SILENT_CONNECTIONS).map(() => sockets.connect(n2.address));
    await eventually(
      () => silent.every((socket) => !socket.connecting),
      "the transport listens on the address it was given",
    );
    const n1 = await start("n1");
    await n1.reach(
      n2,
      "while idle connections are open (unidentified connections must not lock out a peer)",
    );
  });

  law("can be closed while its connections are stalled", async (session) => {
    const { n1, n2, relay } = await connectThroughRelay(session);
    const silent = session.sockets.connect(n2.address);
    await eventually(() => !silent.connecting, "the transport listens on the address it was given");
    await n1.reach(n2);
    relay.isStalled = true;
    const large = appendRequest(Math.min(2 ** 20, n1.transport.maxMessageBytes / 2));
    for (let count = 0; count < 16; count += 1) n1.send(large);
    await withDeadline(
      n2.transport.close(),
      "`close` doesn't wait for the other end to close incoming connections",
    );
    await withDeadline(
      n1.transport.close(),
      "`close` doesn't wait for a peer that has stopped reading",
    );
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
