// The port that carries messages between nodes. Raft tolerates lost, duplicated and reordered
// messages, so a transport needs no acknowledgements and no retries.

import type { ConditionEvent, IncidentEvent } from "./conditions.ts";
import type { Codec } from "./codec.ts";
import type { Message, MessageType } from "./message.ts";

/**
 * A class of messages with its own queue. Lanes keep urgent messages from waiting behind bulk data:
 * `append` must not delay `control`, and `snapshot` must delay neither.
 */
export type Lane = "control" | "append" | "snapshot";

/** All lanes, the most urgent first. */
export const lanes: readonly Lane[] = ["control", "append", "snapshot"];

/** The lane of each message type. */
export const laneOf: Readonly<Record<MessageType, Lane>> = {
  preVoteRequest: "control",
  preVoteResponse: "control",
  voteRequest: "control",
  voteResponse: "control",
  heartbeatRequest: "control",
  heartbeatResponse: "control",
  timeoutNow: "control",
  readIndexRequest: "control",
  readIndexResponse: "control",
  announcement: "control",
  snapshotRequest: "snapshot",
  snapshotResponse: "snapshot",
  appendRequest: "append",
  appendResponse: "append",
  callRequest: "append",
  callResponse: "append",
};

/** The identity that a transport presents to its peers. Peers of another cluster are rejected. */
export type TransportIdentity = {
  readonly clusterName: string;
  readonly nodeId: string;
  /** See `StoreIdentity.incarnation`. */
  readonly incarnation: string;
};

/** The reason why a peer cannot be reached: an error code, and a description for people. */
export type PeerFailure = {
  readonly peer: string;
  readonly code: string;
  readonly reason?: string | undefined;
  readonly detail: string;
  /**
   * True if the settings of the two nodes do not permit a connection: their secrets,
   * certificates, cluster names or versions. The peer may be running, so the node's condition
   * advises to correct the settings, and not to recover the cluster.
   */
  readonly isRejection?: boolean;
};

/** A certificate that a node presents. */
export type LoadedCertificate = {
  /** SHA-256, as `openssl x509 -fingerprint -sha256` prints it. */
  readonly fingerprint: string;
  /** The earliest expiry of any certificate in the chain, in milliseconds since 1970. */
  readonly validUntilMs: number;
  /** The subject of the authority that signed the certificate. */
  readonly issuer: string;
  /** The subjects of the authorities that the node trusts on the same connections. */
  readonly authorities: readonly string[];
};

/** An event of a transport. Report each change of state once, not each failed attempt. */
export type TransportEvent =
  /**
   * A link to a peer was established: at first, after a disconnect, or after a change of address.
   * Earlier messages may be lost, so the node sends its announcement again. Followers send each
   * other nothing else, so only this event tells them that a peer has restarted.
   */
  | { readonly type: "peerConnected"; readonly peer: string }
  | ({ readonly type: "peerDisconnected" } & PeerFailure)
  /**
   * A connection attempt failed or a message was rejected. Typical causes are a timeout, an unknown
   * host name, and a wrong cluster name or node id.
   */
  | ({ readonly type: "peerUnreachable" } & PeerFailure)
  /**
   * The connection to a message broker was established, at first or after a disconnect. A transport
   * that uses a broker cannot detect which peers are connected, so it reports this event instead of
   * `peerConnected`.
   */
  | { readonly type: "brokerConnected"; readonly broker: string }
  | {
      readonly type: "brokerDisconnected";
      readonly broker: string;
      readonly code: string;
      readonly reason?: string | undefined;
      readonly detail: string;
    }
  /** A connection attempt to the broker failed, or the broker denied a required permission. */
  | {
      readonly type: "brokerUnreachable";
      readonly broker: string;
      readonly code: string;
      readonly reason?: string | undefined;
      readonly detail: string;
    }
  /**
   * The transport received data of another protocol, and discarded it. If the codec rejected the
   * data, pass on the code and the message of its error, and repeat the event every few seconds
   * while such data arrives. The node then names the codec, and does not advise a recovery.
   */
  | {
      readonly type: "garbageReceived";
      readonly from: string;
      readonly code: string;
      readonly reason?: string | undefined;
      readonly detail: string;
    }
  /**
   * The transport rejected an incoming connection that uses the right protocol, for example because
   * of a wrong cluster name or node id.
   */
  | {
      readonly type: "peerRejected";
      /** The node id that the remote node sent. */
      readonly peer: string;
      /** The origin of the connection, for example an address. */
      readonly from: string;
      readonly code: string;
      readonly reason?: string | undefined;
      readonly detail: string;
    }
  /**
   * The certificate that this node presents from now on. Its remaining validity is a useful
   * metric.
   */
  | ({ readonly type: "certificateLoaded" } & LoadedCertificate)
  /** The transport works but needs attention, for example because a certificate expires soon. */
  | (ConditionEvent & Required<Pick<ConditionEvent, "until">>)
  /** Something has happened that needs attention, such as a port that is still in use. */
  | IncidentEvent
  /** Messages were dropped. `count` is their number since the previous event of this kind. */
  | {
      readonly type: "messagesDropped";
      readonly peer: string;
      readonly lane: Lane;
      readonly count: number;
      readonly reason: DropReason;
    };

/**
 * Why messages were dropped. Messages to an unreachable peer may be dropped without a separate
 * event.
 */
export type DropReason =
  /** Messages are sent faster than the peer receives them. */
  | "queueFull"
  /** The message exceeds `maxMessageBytes` or the limit of its lane. */
  | "tooLarge"
  /** The codec rejected the message. This is a bug in the sender. */
  | "notEncodable";

/**
 * Receives messages and events from a transport. Both functions return immediately and never throw.
 */
export type TransportReceiver = {
  readonly identity: TransportIdentity;
  /**
   * True if the options name all members. The node then needs no discovery through a broker, so the
   * transport must not require the permissions for it.
   */
  readonly hasNamedMembers?: boolean | undefined;
  /**
   * Delivers a message. `incarnation` identifies the sender's store, so that the receiver can
   * detect a node that has lost its disk.
   */
  onMessage(message: Message, incarnation: string): void;
  onEvent(event: TransportEvent): void;
};

/**
 * The address book of a transport. It maps the node id of each peer to the address (`host:port`) at
 * which the peer listens. The address is undefined if the transport's options contain it, or if the
 * transport needs no addresses.
 */
export type PeerDirectory = ReadonlyMap<string, string | undefined>;

/** The result of `Discovery.identify`. The found node may be the calling node itself. */
export type FoundNode = {
  readonly nodeId: string;
  /** The address (`host:port`) at which the found node can reach the calling node. */
  readonly ownAddress: string;
  /**
   * True if the found node has the caller's node id and incarnation, but is not the caller. One
   * of the two then runs on a copy of the other's store. Comparing addresses is not enough,
   * because one node can have several.
   */
  readonly isCopy: boolean;
};

/**
 * Finds nodes whose ids are not known in advance.
 *
 * The methods work between `start` and `close` of the transport. They settle within a few seconds,
 * and reject only with a `QuorateError`.
 *
 * With `usesBroker`, an address has the form `process@host`, where `process` is random for each
 * started transport. Every name resolves to the nodes of this cluster that respond through the
 * broker, the caller included. Like DNS, a broker may omit nodes without an error.
 */
export type Discovery = {
  /** True if the nodes are found through a broker, so that they need no `peers`. */
  readonly usesBroker?: boolean | undefined;
  /**
   * Returns the current addresses (`host:port`) of a name. The name is `host:port` or the name of
   * an SRV record. A name that does not exist has no addresses.
   *
   * Rejects with `QUORATE_LOOKUP_FAILED` if the lookup fails, even in part.
   */
  resolve(name: string): Promise<readonly string[]>;
  /**
   * Returns the node that listens at an address.
   *
   * Rejects with `QUORATE_PEER_UNREACHABLE` if nothing responds, and with another code if the
   * response does not come from a node of this cluster.
   */
  identify(address: string): Promise<FoundNode>;
};

/**
 * Carries messages between the nodes of one cluster.
 *
 * - Messages may be lost, reordered and, after a reconnect, duplicated. They are never altered.
 * - Messages that are sent to one peer in one turn of the event loop should leave in one write.
 * - A transport with connections dials each peer, and redials after every failure, even while there
 *   is nothing to send. It reports each new connection with `peerConnected`.
 * - No failure of a peer or of the network causes an uncaught exception or an unhandled rejection.
 * - Messages from every node with the same cluster name are delivered, even if the sender is not
 *   a peer. The resources for such senders are bounded, and are never taken from peers.
 * - If two processes use the same node id, the messages of both are delivered. The transport cannot
 *   tell which process is the member, so preferring either could lock the member out.
 */
export type Transport = {
  /** A short name, such as `tcp`, that the status of the node shows. Default: none. */
  readonly name?: string | undefined;
  /**
   * The size of the largest encoded message that `send` can carry. The lane `control` may have a
   * lower limit of at least 16 KiB. The value never changes: if `start` finds that the network
   * carries less, it rejects.
   */
  readonly maxMessageBytes: number;
  /**
   * The codec with which `send` encodes. Undefined only if messages are not encoded. A node
   * measures the codec before `start`, and accepts only commands that fit into `maxMessageBytes`
   * after encoding. A transport that wraps another must pass on both properties.
   */
  readonly codec?: Codec | undefined;
  /**
   * True if the transport's own options lead beyond loopback, such as to a remote broker. Empty
   * nodes then bootstrap a cluster only with `bootstrapUntil`. Undefined if the transport uses no
   * network.
   */
  readonly isRemote?: boolean | undefined;
  /** Risks in the options, such as missing encryption. A service prints them before it starts. */
  readonly warnings?: readonly string[] | undefined;
  /** Undefined if the transport has no addresses, or requires all node ids in advance. */
  readonly discovery?: Discovery | undefined;
  /**
   * Starts to listen and to deliver messages. Called once. Rejects if the address cannot be used,
   * for example with `QUORATE_ADDRESS_IN_USE`.
   */
  start(receiver: TransportReceiver): Promise<void>;
  /**
   * Replaces the address book. Until the first call, the transport's options define the peers.
   *
   * Messages to nodes outside the address book are dropped. Receiving is not affected, so
   * connections from a removed node stay open. An entry for this node itself is ignored. The old
   * address of a moved peer is no longer used, even if a process still listens there.
   *
   * A message that is sent directly after its peer was added or has moved is delivered if the peer
   * is reachable. Earlier failed attempts to connect do not delay the message.
   *
   * This method may be called at any time, even before `start` or during a delivery. It never
   * throws: an invalid address is reported with the event `peerUnreachable`.
   */
  setPeers(peers: PeerDirectory): void;
  /**
   * Sends a message to `message.to`. It never blocks, never throws, and never delivers the message
   * during the call. If the bounded queue is full, the message is dropped and counted in the event
   * `messagesDropped`.
   *
   * Does nothing before `start`, after `close`, or if the message is addressed to this node.
   */
  send(message: Message): void;
  /** Stops delivering messages and releases all resources. Idempotent. */
  close(): Promise<void>;
};

/**
 * A transport that still needs a codec, such as `nats({ servers })`. `start` and `openDatabase`
 * supply one. `RaftNode.start` and `startNode` do not.
 */
export type TransportWithoutCodec = {
  /** Returns a transport with the same options and this codec. */
  withCodec(codec: Codec): Transport;
};
