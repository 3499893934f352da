// Tests that shutting down the HTTP server doesn't drop a connection that a proxy is about to
// reuse.

import { once } from "node:events";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { isListening } from "@quorate/testkit/ports";
import { expect, onTestFinished, test, vi } from "vitest";
import { listenHttp } from "../../src/http/listener/listener.ts";

const REQUEST = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";

test("an idle connection serves one more request after the port has closed", async () => {
  const listen = { host: "127.0.0.1", port: 0 };
  const listener = await listenHttp({ listen, handler: () => new Response(), onDefect: () => {} });
  const socket = connect(listener.address);
  socket.write(REQUEST);
  await once(socket, "readable");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());

  const closing = listener.close(3000);
  while (await isListening(listener.address.port));
  socket.write(REQUEST);

  expect((await text(socket)).match(/connection: [\w-]+/gi)).toEqual([
    "Connection: keep-alive",
    "Connection: close",
  ]);
  await closing;
});
