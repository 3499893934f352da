// The storage, transport and codec adapters that this service supports. To support another one, add
// an entry here.
//
// A config section such as `"storage": { "type": "sqlite" }` selects an entry by its type. The
// section's other keys are passed as `options`, which the adapter validates.

import type { Adapters } from "@quorate/cli";
import { jsonCodec } from "@quorate/codec-json";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { files } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import { tcpTransport } from "@quorate/transport-tcp";

/** The adapters that can be selected in the `quorate-counter` configuration. */
export const adapters: Adapters = {
  storages: {
    file: ({ directory, options, onEvent }) => files(directory, { ...options, onEvent }),
    sqlite: ({ directory, options }) => sqlite(directory, options),
  },
  transports: {
    tcp: {
      create: ({ options, codec, listen, peers }) =>
        tcpTransport({ ...options, codec, listen, peers }),
    },
    nats: {
      usesBroker: true,
      async create({ options, codec }) {
        // Import the NATS client lazily, because loading it up front would slow down every
        // command's startup.
        const { nats } = await import("@quorate/transport-nats");
        return nats({ servers: [], ...options, codec });
      },
    },
  },
  codecs: {
    msgpack: ({ options }) => msgpackCodec(options),
    json: ({ options }) => jsonCodec(options),
  },
};
