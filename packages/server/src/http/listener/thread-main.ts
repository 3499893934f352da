// The entry point for the listener's thread. See threaded-listener.ts.

import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import { isQuorateError } from "@quorate/contracts";
import { encodeError } from "@quorate/contracts/internal";
import { type HttpHandler, listenHttp } from "./listener.ts";
import { isLivenessProbe, probeResponse } from "./liveness.ts";
import { relayRequest } from "./relay.ts";
import type { FromListener, ListenerData, ToListener } from "./threaded-listener.ts";

if (parentPort !== null) await listen(parentPort, workerData);

async function listen(node: MessagePort, { liveness, ...settings }: ListenerData): Promise<void> {
  const post = (message: FromListener): void => node.postMessage(message, []);
  const onDefect = (error: unknown): void => post({ type: "defect", error });
  const handler: HttpHandler = (request, bindings = {}) => {
    const response = relayRequest(node, request, bindings);
    return isLivenessProbe(request) ? probeResponse(response, liveness) : response;
  };
  try {
    const listener = await listenHttp({ ...settings, handler, onDefect });
    node.on("message", (message: ToListener) => {
      if (message.type === "setTls") listener.setTls(message.tls);
      // In a worker, `process.exit` only ends the thread.
      else void listener.close(message.graceMs).then(() => process.exit());
    });
    post({ type: "listening", address: listener.address });
  } catch (error) {
    if (!isQuorateError(error)) throw error;
    post({ type: "notListening", error: encodeError(error) });
  }
}
