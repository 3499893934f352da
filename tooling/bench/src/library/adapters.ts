// Loads the adapters for `member.ts`. Only the selected adapters are imported, because the
// benchmarks measure startup time.

/** Overrides for the default adapters, which are file storage, TCP without TLS, and MessagePack. */
export interface Adapters {
  readonly storage?: "sqlite";
  readonly codec?: "json";
  /** Setting a secret enables TLS. */
  readonly secret?: string;
  readonly natsUrl?: string;
}

export async function loadStorage({ storage }: Adapters, directory: string) {
  if (storage === "sqlite") {
    const { sqlite } = await import("@quorate/storage-sqlite");
    return sqlite(directory);
  }
  const { files } = await import("@quorate/storage-file");
  return files(directory);
}

export async function loadTransport(adapters: Adapters) {
  const { secret, natsUrl } = adapters;
  const codec = await loadCodec(adapters);
  if (natsUrl !== undefined) {
    const { nats } = await import("@quorate/transport-nats");
    return nats({ codec, servers: natsUrl });
  }
  const { tcp } = await import("@quorate/transport-tcp");
  return tcp(secret === undefined ? { codec } : { codec, secret });
}

async function loadCodec({ codec }: Adapters) {
  if (codec === "json") {
    const { jsonCodec } = await import("@quorate/codec-json");
    return jsonCodec();
  }
  const { msgpackCodec } = await import("@quorate/codec-msgpack");
  return msgpackCodec();
}
