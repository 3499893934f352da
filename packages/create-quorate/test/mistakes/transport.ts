// Mistakes that authors of a transport make, as edits of the template.

import type { Mistake } from "./mistake.ts";

export const transportMistakes: readonly Mistake[] = [
  {
    mistake: "ignores addresses",
    edits: [["src/transport.ts", "this.#peers.get(peer) ?? this.#givenPeers", "this.#givenPeers"]],
    law: "delivers messages in both directions",
    rule: "at the address passed to `setPeers`",
  },
  {
    mistake: "never reconnects",
    edits: [["src/link.ts", "this.#redialTimer = setTimeout(() => this.dial(), REDIAL_MS);", ""]],
    law: "every new connection",
    rule: "reconnects while idle",
  },
  {
    mistake: "leaves an error of a socket unhandled",
    edits: [["src/listener.ts", 'socket.on("error", () => {});', ""]],
    law: "broken connections",
    rule: "handles all socket errors",
  },
  {
    mistake: "hides its codec from the node",
    edits: [
      ["src/index.ts", "new SocketTransport(options)", "withoutCodec(options)"],
      [
        "src/index.ts",
        "function invalid(",
        `function withoutCodec(options: SocketTransportOptions): Transport {
      const inner = new SocketTransport(options);
      return {
        maxMessageBytes: inner.maxMessageBytes,
        start: (receiver) => inner.start(receiver),
        setPeers: (peers) => inner.setPeers(peers),
        send: (message) => inner.send(message),
        close: () => inner.close(),
      };
    }
    function invalid(`,
      ],
    ],
    law: "exposes its codec",
    rule: "has a `codec` property",
  },
  {
    mistake: "never resets its backoff",
    edits: [
      ["src/link.ts", "const REDIAL_MS = 100;", "let redialMs = 100;"],
      ["src/link.ts", "this.dial(), REDIAL_MS)", "this.dial(), (redialMs *= 2))"],
    ],
    law: "restarted many times",
    rule: "must reset the backoff",
  },
  {
    mistake: "keeps all messages for a peer that is down",
    edits: [
      ["src/link.ts", "class Link {", "class Link { backlog: Uint8Array[] = [];"],
      [
        "src/link.ts",
        "socket.setTimeout(0);",
        "socket.setTimeout(0); for (const one of this.backlog.splice(0)) writeFrame(socket, one);",
      ],
      [
        "src/link.ts",
        "=== undefined) return true;",
        "=== undefined) return this.backlog.push(message) > 0;",
      ],
    ],
    law: "between reconnection attempts",
    rule: "at most 64 of the 200 large messages are queued",
  },
  {
    mistake: "lets silent connections lock a peer out",
    edits: [
      [
        "src/listener.ts",
        "this.#receiver = receiver;",
        "this.#receiver = receiver; this.#server.maxConnections = 64;",
      ],
    ],
    law: "many idle connections",
    rule: "must not lock out a peer",
  },
  {
    mistake: "throws on noise",
    edits: [
      [
        "src/frames.ts",
        "socket.destroy();",
        'if (socket.bytesRead > 0) throw new Error("an invalid frame");',
      ],
    ],
    law: "garbage on an established connection",
    rule: "handles all socket errors",
  },
  {
    mistake: "leaves the rest of a burst unread",
    edits: [
      [
        "src/frames.ts",
        "while (!socket.destroyed)",
        "for (let reads = 0; reads < 100 && !socket.destroyed; reads += 1)",
      ],
    ],
    law: "the end of a burst",
    rule: "delivers every message it has read",
  },
];
