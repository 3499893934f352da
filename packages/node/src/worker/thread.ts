// Starts the worker thread. Node's modules are requested at run time, because an import would break
// the bundles for browsers.

import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import type { AdapterModules } from "./adapters.ts";
import { withModules } from "./options.ts";
import type { Thread } from "./remote-raft.ts";
import { clockOriginMs } from "./thread-clock.ts";

/** The data from which main.ts starts. */
export type WorkerData = {
  readonly adapters: AdapterModules;
  /** The result of `clockOriginMs` in the application's thread. */
  readonly originMs: number;
};

/**
 * Throws `QUORATE_WORKER_FAILED/notStarted` if this runtime or this bundle cannot start the worker.
 */
export function startThread(
  adapters: Readonly<Record<keyof AdapterModules, unknown>>,
  maxHeapBytes: number | undefined,
): Thread {
  const { process: runtime } = globalThis as { readonly process?: Partial<typeof process> };
  const threads = runtime?.getBuiltinModule?.("node:worker_threads");
  if (threads === undefined) {
    const message = "this runtime has no worker threads of Node";
    const hint = "remove the option worker, and pass the adapters as objects";
    throw new QuorateError({ code: "QUORATE_WORKER_FAILED", reason: "notStarted", message, hint });
  }
  // The worker inherits the flags of this process, such as `--conditions`. With `--input-type`
  // among them, Node rejects a file as the entry point, but accepts a script that imports it.
  const worker = new threads.Worker(`import(${JSON.stringify(mainUrl())})`, {
    eval: true,
    name: "quorate",
    workerData: { adapters: withModules(adapters), originMs: clockOriginMs() },
    resourceLimits: maxHeapBytes ? { maxOldGenerationSizeMb: maxHeapBytes / 2 ** 20 } : {},
  });
  let isEnding = false;
  return {
    post: (batch) => worker.postMessage(batch, []),
    listen: (onBatch) => void worker.on("message", onBatch),
    onCrash(listener) {
      // Node delivers the worker's last messages, and closes its files and sockets, before `exit`.
      let cause: unknown;
      worker.on("error", (error) => {
        cause ??= error;
      });
      worker.on("exit", (exitCode) => {
        if (!isEnding) listener(crashed(cause, exitCode));
      });
    },
    keepProcessAlive: (isKept) => (isKept ? worker.ref() : worker.unref()),
    async end() {
      isEnding = true;
      await worker.terminate();
    },
  };
}

function mainUrl(): string {
  // In a CommonJS bundle there is no URL. In a bundle of ES modules, it is the URL of the bundle.
  const meta: { readonly url?: string } = import.meta;
  const url = meta.url ?? "";
  const main = url.replace(/\/worker\/thread\.([jt]s)(\?.*)?$/, "/worker/main.$1");
  const { existsSync } = process.getBuiltinModule("node:fs");
  if (main !== url && existsSync(new URL(main))) return main;
  const message = "the file of the worker thread is missing, probably because of a bundler";
  throw new QuorateError({ code: "QUORATE_WORKER_FAILED", reason: "notStarted", message });
}

function crashed(cause: unknown, exitCode: number): QuorateError {
  const code = "QUORATE_WORKER_FAILED";
  if (codeOf(cause) === "ERR_WORKER_OUT_OF_MEMORY") {
    const message = "the worker thread of Raft has exhausted its heap";
    const hint = "raise worker.maxHeapBytes, or store the log in files; then start the node again";
    return new QuorateError({ code, message, hint, cause });
  }
  const reason = cause === undefined ? `it exited with code ${exitCode}` : messageOf(cause);
  const message = `the worker thread of Raft has crashed: ${reason}`;
  return new QuorateError({ code, message, cause });
}
