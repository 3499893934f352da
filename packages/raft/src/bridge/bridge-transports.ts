// Implements `bridgeTransports`, which lets a running cluster move from one transport to another.
// This file validates the options and creates the two transports. bridge.ts connects them.

import type { Transport, TransportWithoutCodec } from "@quorate/contracts";
import { invalidOption, portable, schema } from "@quorate/contracts/adapter-kit";
import { Bridge, type PortMap, withNewPort } from "./bridge.ts";

type TransportFactory = (address: string) => Transport;

/**
 * Anything that a node accepts as its `transport` option. With `start` and `openDatabase`, you can
 * also pass `"tcp"` for their default transport, which uses the `secret` option.
 */
export type BridgedTransport =
  | Transport
  | TransportFactory
  | TransportWithoutCodec
  | { readonly module: string | URL; readonly export: string; readonly usesBroker?: boolean }
  | "tcp";

/** Options for `bridgeTransports`. */
export type BridgeOptions<Each = BridgedTransport> = {
  /** The transport that the cluster is moving away from. */
  readonly old: Each;
  /** The transport that the cluster is moving to. */
  readonly new: Each;
  /** Which transport to send on. Only change this to `new` once every node listens on both. */
  readonly sendOn: "old" | "new";
  /**
   * If both transports listen on a port, maps each port in the nodes' addresses to the one that the
   * new transport uses on the same host, as in `{ 7101: 7201 }`.
   */
  readonly newPorts?: PortMap | undefined;
};

const isTransport = schema.port("a transport", "start", "setPeers", "send", "close");
const bridged = schema.is(
  'a transport, a function that creates one, or "tcp"',
  (value) =>
    value === "tcp" ||
    typeof value === "function" ||
    ["send", "withCodec", "module"].some((key) => key in Object(value)),
);
const portNumber = schema.wholeNumber({ from: 1, to: 65_535 });
const optionsSchema = schema.exactObject<BridgeOptions>({
  old: bridged,
  new: bridged,
  sendOn: schema.oneOf("old", "new"),
  newPorts: schema.optional(schema.recordOf(portNumber)),
});

/**
 * Combines two transports into one that listens on both and sends on one. To change a cluster's
 * transport without an outage, do three rolling restarts: with `sendOn: "old"`, with
 * `sendOn: "new"`, and with the new transport alone.
 *
 * Each transport keeps its own codec and security settings. Commands have to fit within the message
 * limits of both.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is invalid.
 * @example
 * bridgeTransports({ old: tcp({ codec, secret }), new: nats({ codec, servers }), sendOn: "old" });
 */
export function bridgeTransports(options: BridgeOptions<Transport>): Transport;
/** If either transport is a function or is incomplete, so is the result. */
export function bridgeTransports(options: BridgeOptions): TransportFactory;
export function bridgeTransports(options: BridgeOptions): Transport | TransportFactory {
  const hint = 'pass `{ old, new, sendOn: "old" }` to `bridgeTransports`';
  schema.check(optionsSchema, { name: "", value: options, hint });
  const origin = {
    meta: import.meta,
    file: "bridge-transports",
    export: "bridgeTransports",
    options,
  };
  const create = (address: string): Transport => createBridge(options, address);
  if (isComplete(options.old) && isComplete(options.new)) return portable(create(""), origin);
  // A node has to know whether it will use a broker before it can work out its address.
  const sender = Object(options[options.sendOn]);
  const usesBroker = (sender.discovery ?? sender).usesBroker === true;
  return portable(Object.assign(create, { usesBroker }), origin);
}

function createBridge(options: BridgeOptions, address: string): Transport {
  const { sendOn, newPorts = {} } = options;
  const newAddress = withNewPort(address, newPorts);
  const transports = {
    old: complete(options.old, { name: "old", address }),
    new: complete(options.new, { name: "new", address: newAddress }),
  };
  const listeners = (["old", "new"] as const).filter(
    (name) => typeof options[name] === "function" && !transports[name].discovery?.usesBroker,
  );
  if (listeners.length === 2 && address !== "" && newAddress === address) {
    throw invalidOption(
      `the old and new transports would both listen on "${address}"`,
      "give the new one its own port on every node, as in `newPorts: { 7101: 7201 }`",
      "newPorts",
    );
  }
  return new Bridge({ ...transports, sendOn, newPorts });
}

function complete(given: BridgedTransport, place: { name: string; address: string }): Transport {
  const transport = typeof given === "function" ? given(place.address) : given;
  if (isComplete(transport)) return transport;
  throw invalidOption(
    `the \`${place.name}\` transport passed to \`bridgeTransports\` is incomplete`,
    "pass a transport that has a codec, such as `tcp({ codec })` or `nats({ servers, codec })`. " +
      'Only `start` and `openDatabase` can supply a codec or the default "tcp" transport',
    place.name,
  );
}

function isComplete(given: unknown): given is Transport {
  return isTransport(given, "") === undefined && Object(given).withCodec === undefined;
}
