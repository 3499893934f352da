// Chooses the adapters for `start`. It takes the stores and the transport from the options, and
// otherwise uses files, and TCP with msgpack.

import { existsSync } from "node:fs";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { type Codec, QuorateError } from "@quorate/contracts";
import type { AdapterModule } from "@quorate/node";
import { files } from "@quorate/storage-file";
import { checkNoDatabaseIn } from "@quorate/storage-file/internal";
import { tcp } from "@quorate/transport-tcp";
import type { OwnOptions } from "./options.ts";
import type * as workerAdapters from "./worker-adapters.ts";

/** Returns the options `storage` and `snapshots` for `startNode`. */
export function storesOf(options: OwnOptions): Pick<OwnOptions, "storage" | "snapshots"> {
  const { data = "./data", snapshots, ephemeral, worker } = options;
  if (ephemeral) return { snapshots };
  if (options.storage === undefined) checkNoDatabaseIn(data);
  const stores = options.storage ?? (worker ? inWorker("files", data) : files(data));
  if (!("storage" in stores)) return { storage: stores, snapshots };
  return { storage: stores.storage, snapshots: { ...stores.snapshots, ...snapshots } };
}

/** Returns the option `transport` for `startNode`. */
export function transportOf(options: OwnOptions): OwnOptions["transport"] {
  const { transport, codec, secret, worker } = options;
  if (transport !== undefined) return transport;
  const protection = secret === undefined ? {} : { secret };
  if (worker) return inWorker("tcp", { ...protection, codec: codec ?? inWorker("msgpackCodec") });
  // The cast is safe, because `tcp` rejects any value that is not a codec.
  return tcp({ ...protection, codec: (codec as Codec | undefined) ?? msgpackCodec() });
}

/** Names an export of worker-adapters.ts, so that the worker thread can import and call it. */
function inWorker(name: keyof typeof workerAdapters, options?: unknown): AdapterModule {
  // The URL of this file is missing in a CommonJS bundle. In a bundle of ES modules, it is the URL
  // of the bundle.
  const meta: { readonly url?: string } = import.meta;
  const url = meta.url ?? "";
  const module = url.replace(/\/adapters\.([jt]s)(\?.*)?$/, "/worker-adapters.$1");
  if (module !== url && existsSync(new URL(module))) return { module, export: name, options };
  throw new QuorateError({
    code: "QUORATE_WORKER_MISSING",
    message: "the files of the worker thread are missing, probably because of a bundler",
    hint: "keep the package external, as with --external:quorate of esbuild, or remove worker",
  });
}
