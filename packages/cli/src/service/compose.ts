// Creates the adapters that a configuration selects. Each adapter is given its own config section
// and is responsible for validating it.

import {
  type Archive,
  isQuorateError,
  messageOf,
  QuorateError,
  type Transport,
} from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import type { NodeStores } from "@quorate/raft";
import { bridgeTransports } from "@quorate/raft/bridge";
import { bridgeNameOf, checkWitness, loadKeyring, onNewPort } from "@quorate/raft/internal";
import { archiveAt, requireArchiveKey } from "quorate/internal";
import type { StorageContext } from "../adapters.ts";
import type { TransportKey } from "../config/transports.ts";
import type { CheckedConfig, Rows } from "../config/types.ts";

/**
 * A placeholder for broker-based transports, where the configuration might not have a peer address.
 */
const NO_ADDRESS = { host: "127.0.0.1", port: 0 };

const transportResult = schema.port("a transport", "start", "send");
const codecResult = schema.port("a codec", "encode", "decode");
const results: Readonly<Record<keyof Rows, schema.Schema>> = {
  storage: schema.object({
    storage: schema.port("a log storage", "load", "write"),
    snapshots: schema.object({ store: schema.anyObject }),
  }),
  transport: transportResult,
  codec: codecResult,
  newTransport: transportResult,
  newCodec: codecResult,
};

/**
 * Has each adapter validate its config section, without opening anything. Resolves with all the
 * configuration warnings and the transport's `isRemote` flag, or rejects with
 * `QUORATE_CONFIG_INVALID`.
 */
export async function checkAdapters(
  checked: CheckedConfig,
): Promise<{ readonly warnings: readonly string[]; readonly isRemote: boolean }> {
  await composeStores(checked, { directory: checked.config.data, onEvent: () => {} });
  const { transport } = await composeTransport(checked);
  const { warnings = [], isRemote = false } = transport;
  await composeArchive(checked);
  await loadKeyring(requireArchiveKey(checked.config));
  return { warnings: [...checked.warnings, ...warnings], isRemote };
}

export function composeStores(
  checked: CheckedConfig,
  context: StorageContext,
): Promise<NodeStores> {
  const { type: _type, ...options } = checked.config.storage;
  return create(checked, "storage", () => checked.rows.storage({ ...context, options }));
}

/** A transport, and the name that the node's status shows for it. */
type NamedTransport = { readonly transport: Transport; readonly name: string };

/** Creates the node's transport, which is a bridge if `newTransport` is set. */
export async function composeTransport(checked: CheckedConfig): Promise<NamedTransport> {
  const { config, rows } = checked;
  const old = await composeOne(checked, { key: "transport", row: rows.transport, ports: {} });
  if (rows.newTransport === undefined) return old;
  const { sendOn = "old", newPorts = {} } = config;
  const row = rows.newTransport;
  const next = await composeOne(checked, { key: "newTransport", row, ports: newPorts });
  return {
    transport: bridgeTransports({ old: old.transport, new: next.transport, sendOn, newPorts }),
    name: bridgeNameOf({ old, new: next, sendOn }),
  };
}

type TransportChoice = {
  readonly key: TransportKey;
  readonly row: Rows["transport"];
  /** Replacements for the ports in the peer addresses. */
  readonly ports: Readonly<Record<number, number>>;
};

async function composeOne(
  checked: CheckedConfig,
  { key, row, ports }: TransportChoice,
): Promise<NamedTransport> {
  const { config, rows } = checked;
  const codecKey = key === "newTransport" && config.newCodec !== undefined ? "newCodec" : "codec";
  const { type: _codec, ...codecOptions } = config[codecKey] ?? config.codec;
  const createCodec = rows[codecKey] ?? rows.codec;
  const codec = await create(checked, codecKey, () => createCodec({ options: codecOptions }));
  const { type, ...options } = config[key] ?? config.transport;
  const listen = onNewPort(config.listen.peer ?? NO_ADDRESS, ports);
  const others = Object.entries(config.members).flatMap(([id, { peer }]) =>
    id === config.id || peer === undefined ? [] : [[id, onNewPort(peer, ports)] as const],
  );
  const context = { options, codec, listen, peers: Object.fromEntries(others) };
  const transport = await create(checked, key, () => row.create(context));
  return { transport, name: transport.name ?? type };
}

/** Creates the configured archive, if there is one, without contacting it. */
export async function composeArchive(checked: CheckedConfig): Promise<Archive | undefined> {
  const { config, customArchive } = checked;
  if (typeof config.archive !== "string") return undefined;
  if (customArchive === undefined) return archiveAt(config.archive);
  const archive = await customArchive.create();
  // `checkConfig` only saw a placeholder, so it couldn't check that this archive can be a witness.
  checkWitness({ ...config, archive });
  return archive;
}

function create<Adapter>(
  { config, source }: CheckedConfig,
  section: keyof Rows,
  callRow: () => Adapter | Promise<Adapter>,
): Promise<Adapter> {
  const type = config[section]?.type ?? "";
  return createAdapter({ section, type, file: source?.file }, callRow);
}

/**
 * Calls an adapter factory. Adapter errors only name the option, so this prefixes them with the
 * config section.
 */
export async function createAdapter<Adapter>(
  { section, type, file }: { section: keyof Rows; type: string; file?: string | undefined },
  callRow: () => Adapter | Promise<Adapter>,
): Promise<Adapter> {
  try {
    const adapter = await callRow();
    const hint = "Fix this entry in the `adapters` option passed to `runCli`.";
    check(results[section], { name: "result", value: adapter, hint });
    return adapter;
  } catch (cause) {
    const prefix = file === undefined ? "" : `${file}: `;
    throw new QuorateError<string>({
      code: "QUORATE_CONFIG_INVALID",
      message: `${prefix}${section} "${type}": ${messageOf(cause)}`,
      hint: isQuorateError(cause)
        ? cause.hint
        : `Fix the \`${section}\` section of the configuration.`,
      cause,
    });
  }
}
