// Runs the HTTP listener in a thread of its own, so that `/livez` can respond while a SQL statement
// blocks the node's thread. Requests are still handled in the node's thread.
//
//   thread-main.ts   the entry point for the listener's thread
//   relay.ts         passes requests and responses between the threads
//   liveness.ts      answers `/livez` when the node can't

import { Worker } from "node:worker_threads";
import type { CertificateSet } from "@quorate/connection/certificates";
import type { HostPort } from "@quorate/contracts/adapter-kit";
import { decodeError, type encodeError } from "@quorate/contracts/internal";
import { credentialsOf } from "../../sockets/port-tls.ts";
import type { HttpListener, ListenOptions } from "./listener.ts";
import { type RelayedRequest, serveRelayed } from "./relay.ts";

export type ListenerData = Omit<ListenOptions, "handler" | "onDefect"> & {
  readonly liveness: Int32Array;
};

export type ToListener =
  | { readonly type: "setTls"; readonly tls: CertificateSet }
  | { readonly type: "close"; readonly graceMs: number };

export type FromListener =
  | RelayedRequest
  | { readonly type: "listening"; readonly address: HostPort }
  | { readonly type: "notListening"; readonly error: ReturnType<typeof encodeError> }
  | { readonly type: "defect"; readonly error: unknown };

/** Like `listenHttp`. See liveness.ts for the contents of `liveness`. */
export async function listenInThread(
  { handler, onDefect, ...settings }: ListenOptions,
  liveness: Int32Array,
): Promise<HttpListener> {
  const thread = startThread({ ...settings, liveness });
  const post = (message: ToListener): void => thread.postMessage(message, []);
  const exited = new Promise((resolve) => thread.on("exit", resolve));
  const listening = Promise.withResolvers<HostPort>();
  thread.on("error", listening.reject);
  thread.on("message", (message: FromListener) => {
    switch (message.type) {
      case "request":
        return void serveRelayed(message, handler).catch(onDefect);
      case "listening":
        return listening.resolve(message.address);
      case "notListening":
        return listening.reject(decodeError(message.error));
      case "defect":
        return onDefect(message.error);
    }
  });
  const address = await listening.promise;
  thread.on("error", onDefect);
  return {
    address,
    setTls(tls) {
      // Validate the certificates here, because the other thread can't throw to our caller.
      credentialsOf(tls);
      post({ type: "setTls", tls });
    },
    async close(graceMs) {
      post({ type: "close", graceMs });
      await exited;
    },
  };
}

/**
 * Evaluates a script that imports the entry point, because Node.js refuses to run a file in a
 * worker if the process was started with `--input-type`.
 */
function startThread(workerData: ListenerData): Worker {
  // `import.meta.url` is undefined in a CommonJS bundle, which never starts this thread.
  const meta: { readonly url?: string } = import.meta;
  const url = meta.url ?? "";
  const main = url.replace(/threaded-listener\.([jt]s)(\?.*)?$/, "thread-main.$1");
  const options = { eval: true, name: "quorate http", workerData };
  return new Worker(`import(${JSON.stringify(main)})`, options);
}
