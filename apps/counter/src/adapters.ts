// The storages, transports and codecs of this service. To offer another adapter, add a row.
//
// A section of the configuration, such as "storage": { "type": "sqlite" }, selects a row. Its other
// keys arrive as `options`, and the adapter checks them.

import type { Adapters } from "@quorate/cli";
import { jsonCodec } from "@quorate/codec-json";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { files } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import { tcpTransport } from "@quorate/transport-tcp";

/** The adapters that the configuration of `quorate-counter` can select. */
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
        // Loaded only here, because the NATS client would delay the start of every command.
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
