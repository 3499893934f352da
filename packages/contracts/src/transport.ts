// The port that carries messages between servers: at most once and in any order. Raft needs no stronger guarantee.

import type { Message, MessageType } from "./message.ts";

/**
 * Lanes keep urgent messages from queueing behind bulk: queued messages of `append` must not delay `control`, and a snapshot
 * transfer must delay neither.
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
  hello: "control",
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

/** Why a peer cannot be reached. */
export type PeerFailure = {
  readonly peer: string;
  readonly code: string;
  readonly detail: string;
};

/** A certificate that a server presents. */
export type LoadedCertificate = {
  /** SHA-256, as `openssl x509 -fingerprint -sha256` prints it. */
  readonly fingerprint: string;
  /** When the first certificate of its chain expires, in milliseconds since 1970. */
  readonly validUntilMs: number;
  /** The subject of the authority that signed it. */
  readonly issuer: string;
  /** The subjects of the authorities that the server trusts on the same connections. */
  readonly authorities: readonly string[];
};

/** The events that a transport reports. One event for each change of state, not for each attempt. */
export type TransportEvent =
  /**
   * A link to a peer is established: the first one, and each one after a disconnect or a change of
   * address. Earlier messages may be lost, so the node introduces itself again.
   */
  | { readonly type: "peerConnected"; readonly peer: string }
  | ({ readonly type: "peerDisconnected" } & PeerFailure)
  /** A connection attempt failed or a message was refused: timed out, name not found, wrong cluster, wrong node id … */
  | ({ readonly type: "peerUnreachable" } & PeerFailure)
  /**
   * The connection to the broker is open: the first one, and each one after a disconnect. Reported
   * by transports that send all messages through a broker. Such transports cannot detect which
   * peers are connected, so they report no `peerConnected`.
   */
  | { readonly type: "brokerConnected"; readonly broker: string }
  | {
      readonly type: "brokerDisconnected";
      readonly broker: string;
      readonly code: string;
      readonly detail: string;
    }
  /** A connection attempt to the broker failed, or the broker denied a required permission. */
  | {
      readonly type: "brokerUnreachable";
      readonly broker: string;
      readonly code: string;
      readonly detail: string;
    }
  /** Received data that is not a message of this protocol. The data was discarded and its connection closed. */
  | {
      readonly type: "garbageReceived";
      readonly from: string;
      readonly code: string;
      readonly detail: string;
    }
  /** Rejected an incoming connection of a server that uses this protocol: wrong cluster, wrong node id … */
  | {
      readonly type: "peerRefused";
      /** The node id that the remote server sent. */
      readonly peer: string;
      /** The origin of the connection, for example an address. */
      readonly from: string;
      readonly code: string;
      readonly detail: string;
    }
  /** The certificate that this server presents from now on. Its remaining validity is a useful metric. */
  | ({ readonly type: "certificateLoaded" } & LoadedCertificate)
  /** The transport works, but needs attention: a certificate expires soon, connections are not encrypted … */
  | { readonly type: "transportWarning"; readonly code: string; readonly detail: string }
  /** Messages were dropped; the count covers everything since the last such event. */
  | {
      readonly type: "messagesDropped";
      readonly peer: string;
      readonly lane: Lane;
      readonly count: number;
      readonly reason: DropReason;
    };

/** Why messages were dropped. Messages to an unreachable peer may be dropped without a separate event. */
export type DropReason =
  /** Messages are sent faster than the peer receives them. */
  | "queueFull"
  /** The message exceeds `maxMessageBytes` or the limit of its lane. */
  | "tooLarge"
  /** The codec rejected the message: a programming error in the sender. */
  | "notEncodable";

/** Receives messages and events from a transport. Both functions return immediately and never throw. */
export type TransportReceiver = {
  readonly identity: TransportIdentity;
  /** `incarnation` identifies the sender's store, so that the receiver detects a server that lost its disk. */
  onMessage(message: Message, incarnation: string): void;
  onEvent(event: TransportEvent): void;
};

/**
 * The address book of a transport: the node ids to which it sends, and the addresses (`host:port`)
 * at which they listen. An address is undefined if the transport's options contain it or the
 * transport needs none.
 */
export type PeerDirectory = ReadonlyMap<string, string | undefined>;

/** The server that has answered at an address. It may be the server that asked. */
export type FoundServer = {
  readonly nodeId: string;
  /** Where the found server can reach the server that asked, as `host:port`. */
  readonly ownAddress: string;
};

/**
 * Finds servers whose node ids are not known in advance. Its methods work between `start` and
 * `close` of the transport, settle within a few seconds, and reject with a `QuorateError`.
 */
export type Discovery = {
  /**
   * Returns the present addresses (`host:port`) of a name: `host:port`, or the name of an SRV
   * record. A name that does not exist has none. Rejects with `QUORATE_LOOKUP_FAILED` if the lookup
   * has failed, even in part.
   */
  resolve(name: string): Promise<readonly string[]>;
  /**
   * Asks who listens at an address. Rejects if no server of this cluster answers there; the code
   * `QUORATE_PEER_UNREACHABLE` means that nothing has answered.
   */
  identify(address: string): Promise<FoundServer>;
};

/**
 * Carries messages between the servers of one cluster.
 *
 * - Delivery is at most once; loss, reordering and (after reconnects) duplication are allowed, corruption is not.
 * - `send` never blocks, never throws and never queues without bound: over the limit, messages are dropped and counted.
 * - Messages of one turn of the event loop to one peer should leave in one write.
 * - Messages from every server with the same cluster name are delivered, even if it is not a peer.
 *   The state for such servers is bounded, and they never displace a peer.
 * - If two processes use one node id, the messages of both are delivered. The transport cannot
 *   know which process is the member, so preferring one of them could lock the member out.
 */
export type Transport = {
  /** The largest encoded message that `send` can carry. */
  readonly maxMessageBytes: number;
  /** Absent if the transport has no addresses, or must know all node ids in advance. */
  readonly discovery?: Discovery | undefined;
  /** Starts listening and delivering. Rejects if the address cannot be used (`QUORATE_ADDRESS_IN_USE` …). Called once. */
  start(receiver: TransportReceiver): Promise<void>;
  /**
   * Replaces the address book. Messages to servers that are not in it are dropped. It has no effect
   * on receiving: connections from a removed server stay open.
   *
   * A message that is sent directly after its peer was added or has moved is delivered if the peer
   * is reachable. Earlier failed attempts to connect do not delay it.
   *
   * Before the first call, the transport's options define the peers. May be called at any time,
   * even before `start` or during a delivery, and never throws; an invalid address is reported as
   * the event `peerUnreachable`. The server itself may be included and is ignored.
   */
  setPeers(peers: PeerDirectory): void;
  /**
   * Sends to `message.to`; the message is never delivered during this call. Does nothing before `start`, after `close`, or if
   * the message is addressed to the server itself.
   */
  send(message: Message): void;
  /** Stops the delivery and releases all resources. Idempotent. */
  close(): Promise<void>;
};
