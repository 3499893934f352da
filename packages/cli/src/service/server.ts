// A node as a process: configuration, log lines, and sockets until it is closed.

import type { Transport } from "@quorate/contracts";
import { type MemberAddress, type MetricTable, type NodeEvent, NodeMonitor } from "@quorate/node";
import { formatHostPort, urlOf } from "@quorate/server/internal";
import type { State } from "@quorate/state";
import type { DestinationStream, Logger } from "pino";
import { AccessFiles } from "./access-files.ts";
import { composeTransport, storesIn } from "./compose.ts";
import type { CheckedConfig, Config, Member } from "../config/types.ts";
import { convertStorage } from "./convert-storage.ts";
import { createLogger, logEvent } from "./log.ts";
import { makeStoreFilesPrivate } from "./private-files.ts";
import { startOrRebuild } from "./rebuild.ts";
import { type RunningService, type ServiceOptions, startService } from "./start-service.ts";
import type { ServiceDefinition } from "./definition.ts";

/** A node that answers requests. */
export type RunningServer = Pick<
  RunningService,
  "clientUrl" | "close" | typeof Symbol.asyncDispose
> & {
  /** Where the HTTP interface really listens. */
  readonly url: string;
  /** Resolves if the node stops by itself, with the reason; a closed node never does. */
  readonly failed: Promise<Failure>;
};

type Failure = Extract<NodeEvent, { type: "failed" }>;

/**
 * Starts a node. Its log goes to `destination`, one JSON object per line; `ready` is logged once it answers requests.
 * `wrap` may put something around the transport.
 */
export async function startServer<S extends State>(
  definition: ServiceDefinition<S>,
  checked: CheckedConfig,
  destination: DestinationStream & { readonly metrics?: MetricTable },
  wrap: (transport: Transport) => Transport = (transport) => transport,
): Promise<RunningServer> {
  const { config, warnings } = checked;
  const monitor = new NodeMonitor({ id: config.id });
  const logger = createLogger(config, destination, () => monitor.elections.id || undefined);
  monitor.history.subscribe((event) => logEvent(logger, event));
  for (const warning of warnings) logger.warn(warning);
  const files = config.data === undefined ? [] : await makeStoreFilesPrivate(config.data);
  if (files.length > 0) logger.warn({ files }, "filesMadePrivate");
  const failed = Promise.withResolvers<Failure>();
  // The audit and `ready` do not depend on the level of the log.
  const audit = logger.child({}, { level: "info" });
  const access = new AccessFiles(checked, audit);
  const start = async (): Promise<RunningService<S>> => {
    const { listen, http, client } = config;
    const newTransport = await composeTransport(config);
    const onDisconnected = (facts: object): void => logger.warn(facts, "clientDisconnected");
    return startService(definition, {
      ...nodeOptionsOf(config),
      ...placeOptionsOf(config),
      ...(await storeOptionsOf(config, logger)),
      transport: () => wrap(newTransport()),
      http: { ...listen.http, hosts: http.hosts, limits: http.limits, ...access.ports.http },
      ...(listen.client && {
        client: { ...listen.client, limits: client.limits, ...access.ports.client, onDisconnected },
      }),
      access: config.access,
      onAudit: (record) => audit.info(record, "audit"),
      monitor,
      metrics: destination.metrics ?? {},
      onDefect: (err) => logger.error({ err }, "defect"),
      onEvent: (event) => {
        if (event.type === "failed") failed.resolve(event);
      },
    });
  };
  let service: RunningService<S>;
  try {
    await access.load();
    service = await startOrRebuild({ config, logger }, start);
  } catch (error) {
    access.close();
    throw error;
  }
  access.follow(service);
  audit.info(factsOf(config, service), "ready");

  let closing: Promise<void> | undefined;
  const stop = async (): Promise<void> => {
    logger.info("stopping");
    access.close();
    await service.close();
    logger.info("stopped");
  };
  const close = (): Promise<void> => (closing ??= stop());
  const { url = "", clientUrl } = service;
  return { url, clientUrl, failed: failed.promise, close, [Symbol.asyncDispose]: close };
}

/** A configuration without a directory is ephemeral. */
async function storeOptionsOf({ data, storage, snapshots, formUntil }: Config, logger: Logger) {
  if (data === undefined) return { ephemeral: true, snapshots } as const;
  await convertStorage({ data, storage }, (facts) => logger.info(facts, "convertingStorage"));
  const stores = storesIn(storage.type, data, ({ type, ...facts }) => logger.warn(facts, type));
  const store = stores.snapshots;
  return { storage: stores.storage, snapshots: { ...snapshots, store }, formUntil };
}

function placeOptionsOf({ id, members, peers, listen }: Config) {
  if (peers === undefined) {
    const entries = Object.entries(members).map(
      ([name, member]) => [name, addressOf(member)] as const,
    );
    return { id, members: Object.fromEntries(entries) };
  }
  const { names, address, advertise } = peers;
  return { peers: names, address, advertise, listen: listen.peer && formatHostPort(listen.peer) };
}

function nodeOptionsOf({ cluster, voters, raft, limits: all }: Config) {
  const { maxStateBytes, maxEffectBytes, feedBytes, maxAnswerBytes, keyWindowMs, ...limits } = all;
  const ofState = { maxStateBytes, maxEffectBytes, feedBytes, maxAnswerBytes, keyWindowMs };
  const given = Object.entries(ofState).filter(([, value]) => value !== undefined);
  return {
    cluster,
    voters,
    raft,
    limits,
    stateLimits: Object.fromEntries(given),
  } satisfies Partial<ServiceOptions>;
}

/** Returns the fields of the line `ready`. The logger omits undefined ones. */
function factsOf(
  { transport, listen, data, members, peers, ephemeral }: Config,
  { url, clientUrl }: Pick<RunningService, "url" | "clientUrl">,
): object {
  // Other transports than TCP do not listen.
  const peer = transport.type === "tcp" ? listen.peer && formatHostPort(listen.peer) : undefined;
  return {
    http: url,
    client: clientUrl,
    transport: transport.type,
    peer,
    data,
    ephemeral,
    ...(peers === undefined ? { members: Object.keys(members) } : { peers: peers.names }),
  };
}

function addressOf({ peer, http, client }: Member): MemberAddress {
  return {
    ...(peer !== undefined && { peer: formatHostPort(peer) }),
    http: urlOf(http),
    ...(client !== undefined && { client: formatHostPort(client) }),
  };
}
