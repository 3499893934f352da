// Mistakes that authors of a transport make, as edits of the template.

import type { Mistake } from "./mistake.ts";

export const transportMistakes: readonly Mistake[] = [
  {
    mistake: "ignores addresses",
    edits: [["src/transport.ts", "this.#peers.get(peer) ?? this.#givenPeers", "this.#givenPeers"]],
    law: "delivers in both directions",
    rule: "at the address that setPeers gave",
  },
  {
    mistake: "never reconnects",
    edits: [["src/link.ts", "this.#redialTimer = setTimeout(() => this.dial(), REDIAL_MS);", ""]],
    law: "every new link",
    rule: "reconnects without traffic",
  },
  {
    mistake: "leaves an error of a socket unhandled",
    edits: [["src/listener.ts", 'socket.on("error", () => {});', ""]],
    law: "broken connections",
    rule: "handles every error of its sockets",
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
    rule: "a node accepts only commands that fit",
  },
  {
    mistake: "never resets its backoff",
    edits: [
      ["src/link.ts", "const REDIAL_MS = 100;", "let redialMs = 100;"],
      ["src/link.ts", "this.dial(), REDIAL_MS)", "this.dial(), (redialMs *= 2))"],
    ],
    law: "after many restarts",
    rule: "a success resets the pause between attempts",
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
    law: "between two attempts",
    rule: "at most 64 of 200 large messages were kept",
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
    law: "connections send nothing",
    rule: "unknown senders never lock a peer out",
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
    law: "noise inside an established connection",
    rule: "handles every error of its sockets",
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
    rule: "a receiver delivers every message that it has read",
  },
];
