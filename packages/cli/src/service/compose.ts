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
import { checkWitness, loadKeyring } from "@quorate/raft/internal";
import { archiveAt, requireArchiveKey } from "quorate/internal";
import type { StorageContext } from "../adapters.ts";
import type { CheckedConfig, Rows } from "../config/types.ts";

/**
 * A placeholder for broker-based transports, where the configuration might not have a peer address.
 */
const NO_ADDRESS = { host: "127.0.0.1", port: 0 };

const results: Readonly<Record<keyof Rows, schema.Schema>> = {
  storage: schema.object({
    storage: schema.port("a log storage", "load", "write"),
    snapshots: schema.object({ store: schema.anyObject }),
  }),
  transport: schema.port("a transport", "start", "send"),
  codec: schema.port("a codec", "encode", "decode"),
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
  const { warnings = [], isRemote = false } = await composeTransport(checked);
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

export async function composeTransport(checked: CheckedConfig): Promise<Transport> {
  const { config, rows } = checked;
  const { type: _codec, ...codecOptions } = config.codec;
  const codec = await create(checked, "codec", () => rows.codec({ options: codecOptions }));
  const { type: _transport, ...options } = config.transport;
  const listen = config.listen.peer ?? NO_ADDRESS;
  const others = Object.entries(config.members).flatMap(([id, { peer }]) =>
    id === config.id || peer === undefined ? [] : [[id, peer] as const],
  );
  const context = { options, codec, listen, peers: Object.fromEntries(others) };
  return create(checked, "transport", () => rows.transport.create(context));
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
  return createAdapter({ section, type: config[section].type, file: source?.file }, callRow);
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
