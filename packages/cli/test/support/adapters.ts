// The default adapters, with a second storage and a transport that uses a broker.

import { sqlite } from "@quorate/storage-sqlite";
import { type Adapters, defaultAdapters } from "../../src/adapters.ts";

export const adapters: Adapters = {
  ...defaultAdapters,
  storages: {
    ...defaultAdapters.storages,
    sqlite: ({ directory, options }) => sqlite(directory, options),
  },
  transports: {
    ...defaultAdapters.transports,
    nats: {
      usesBroker: true,
      async create({ options, codec }) {
        const { nats } = await import("@quorate/transport-nats");
        return nats({ servers: [], ...options, codec });
      },
    },
  },
};
