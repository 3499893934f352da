// Starts the worker thread. Node.js built-in modules are loaded at run time, because static imports
// would break browser bundles.

import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import type { AdapterModules } from "./adapters.ts";
import { withModules } from "./options.ts";
import type { Thread } from "./remote-raft.ts";
import { clockOriginMs } from "./thread-clock.ts";

/** The startup data passed to main.ts. */
export type WorkerData = {
  readonly adapters: AdapterModules;
  /** The application thread's `clockOriginMs`. */
  readonly originMs: number;
};

/**
 * Spawns the worker thread. Throws `QUORATE_WORKER_FAILED/notStarted` if the runtime or the way the
 * application was bundled makes that impossible.
 */
export function startThread(
  adapters: Readonly<Record<keyof AdapterModules, unknown>>,
  maxHeapBytes: number | undefined,
): Thread {
  const { process: runtime } = globalThis as { readonly process?: Partial<typeof process> };
  const threads = runtime?.getBuiltinModule?.("node:worker_threads");
  if (threads === undefined) {
    const message = "this runtime doesn't support Node.js worker threads";
    const hint = "remove the `worker` option and pass the adapters as objects";
    throw new QuorateError({ code: "QUORATE_WORKER_FAILED", reason: "notStarted", message, hint });
  }
  // The worker inherits this process's flags, such as `--conditions`. If they include
  // `--input-type`, Node.js refuses to use a file as the entry point, so we evaluate a script that
  // imports the file instead.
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
      // Wait for `exit` before reporting a crash, because by then Node.js has delivered the
      // worker's last messages and closed its files and sockets.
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
  // `import.meta.url` is missing in a CommonJS bundle, and points to the bundle itself in an ES
  // module bundle.
  const meta: { readonly url?: string } = import.meta;
  const url = meta.url ?? "";
  const main = url.replace(/\/worker\/thread\.([jt]s)(\?.*)?$/, "/worker/main.$1");
  const { existsSync } = process.getBuiltinModule("node:fs");
  if (main !== url && existsSync(new URL(main))) return main;
  const message =
    "the worker thread's entry point is missing, probably because Quorate was bundled";
  throw new QuorateError({ code: "QUORATE_WORKER_FAILED", reason: "notStarted", message });
}

function crashed(cause: unknown, exitCode: number): QuorateError {
  const code = "QUORATE_WORKER_FAILED";
  if (codeOf(cause) === "ERR_WORKER_OUT_OF_MEMORY") {
    const message = "the Raft worker thread ran out of heap memory";
    const hint = "increase `worker.maxHeapBytes` or store the log in files, then restart the node";
    return new QuorateError({ code, message, hint, cause });
  }
  const reason = cause === undefined ? `it exited with code ${exitCode}` : messageOf(cause);
  const message = `the Raft worker thread crashed: ${reason}`;
  return new QuorateError({ code, message, cause });
}
