// All options of `quorate start`. The type of a configuration, the checks of single values, flags, variables, help text and JSON schema
// derive from this table. A test compares it with the documents.

import type { NodeLimits, RaftTuning, SnapshotOptions } from "@quorate/node";
import type { ClientLimits } from "@quorate/server";
import { defaultClientLimits, defaultHttpLimits, type HttpLimits } from "@quorate/server/internal";
import type { StateLimits } from "@quorate/state";
import { InvalidArgumentError } from "commander";
import { accessKind } from "./access.ts";
import {
  boolean,
  choice,
  enabled,
  isObject,
  type Kind,
  limits,
  milliseconds,
  optional,
  type Options,
  range,
  required,
  schemaOf,
  share,
  text,
  texts,
  type ValuesOf,
  whole,
  withDefault,
} from "./option.ts";
import { secretKind } from "./secret.ts";

/** The addresses of one member. */
export const memberOptions = {
  peer: optional(text("address"), "address for other members"),
  http: required(text("address"), "address for HTTP"),
  client: optional(text("address"), "address for the binary protocol"),
};

type Members = Readonly<Record<string, ValuesOf<typeof memberOptions>>>;

const members: Kind<Members> = {
  expected: "an object",
  schema: { type: "object", additionalProperties: schemaOf(memberOptions), minProperties: 1 },
  // read.ts checks each member.
  accepts: (value): value is Members => isObject(value),
  argument: "id=peer,http[,client]",
  parse: parseMember,
};

const addressList = texts("address");

/** A single name is looked up in DNS, which may return any number of instances. */
const peers: Kind<string | readonly string[]> = {
  expected: "a string or an array of strings",
  schema: { anyOf: [{ type: "string" }, addressList.schema] },
  accepts: (value) => typeof value === "string" || addressList.accepts(value),
  argument: "name|address,address",
  parse: (list) => (list.includes(",") ? list.split(",").map((name) => name.trim()) : list),
};

const hostNames: Kind<readonly string[]> = {
  ...texts("name"),
  fault: (names) => {
    const wrong = names.find((name) => !/^[^\s:/[\]]+$/.test(name));
    return wrong === undefined ? undefined : `"${wrong}" is not a host name`;
  },
  hint: "Write names without scheme and port: quorate.example.",
};

/** Options of the transport `tcp` alone. */
export const tcpOptions = {
  insecure: optional(enabled, "allow plain TCP beyond loopback addresses"),
  tls: {
    ca: required(
      text("file"),
      "certificates of the authorities that sign the nodes' certificates (PEM)",
    ),
    cert: required(text("file"), "this node's certificate"),
    key: required(text("file"), "this node's private key"),
  },
};

/** Options of the transport `nats` alone. */
export const natsOptions = {
  servers: optional(
    texts("url"),
    "NATS servers, such as nats://127.0.0.1:4222; passwords belong in the file",
  ),
  subjectPrefix: withDefault("raft", text("prefix"), "first tokens of every NATS subject"),
};

const raft = {
  electionTimeoutMs: withDefault([150, 300], range, "bounds of the election timeout"),
  heartbeatMs: withDefault(50, milliseconds, "a leader's heartbeat interval"),
  adaptive: optional(
    boolean,
    "extend timeouts under overload, and send fewer heartbeats when idle",
  ),
  preVote: withDefault(
    true,
    boolean,
    "before an election, check that a majority would vote for this node",
  ),
  leaderLease: withDefault(true, boolean, "refuse to vote while the leader is in contact"),
  checkQuorum: withDefault(true, boolean, "a leader without contact to a majority steps down"),
  leaseReads: withDefault(
    false,
    boolean,
    "answer lease reads without contacting a majority, if a majority has this option",
  ),
  maxClockDrift: withDefault(
    0.1,
    share,
    "largest difference in clock speed, as a share of elapsed time",
  ),
  diskStallMs: withDefault(
    1000,
    milliseconds,
    "a node whose disk completes no write for this long does not lead",
  ),
  readmission: withDefault(
    "automatic",
    choice("automatic", "manual"),
    "readmission of a member that lost its disk; manual: by quorate members readmit",
  ),
} satisfies Record<keyof RaftTuning, unknown>;

const snapshots = {
  everyEntries: optional(
    whole(1),
    "take a snapshot after so many entries, even if the log has grown little",
  ),
  retainEntries: optional(whole(0), "entries to keep in the log after a snapshot"),
  retainBytes: optional(whole(0), "or bytes of entries, whichever is less"),
  pinnedBytes: optional(
    whole(1),
    "bytes of entries to keep for a node that is receiving an older snapshot",
  ),
} satisfies Record<Exclude<keyof SnapshotOptions, "store">, unknown>;

/** The limits of the leader apply. The default sizes depend on the memory of the process. */
const stateLimits = {
  maxStateBytes: optional(whole(1), "memory of all counters, registers and locks in bytes"),
  maxEffectBytes: optional(whole(1), "bytes of the writes and results of one request"),
  feedBytes: optional(whole(1), "bytes of the latest writes that the change feed keeps"),
  maxAnswerBytes: optional(whole(1), "memory of the results that are kept for repeated requests"),
  keyWindowMs: optional(whole(1000), "how long an idempotency key is recognized"),
} satisfies Partial<Record<keyof StateLimits, unknown>>;

const nodeLimits = {
  maxCommandBytes: optional(whole(1), "largest call, and largest entry of the log"),
  maxUncommittedBytes: optional(whole(1), "bytes of writes that are not committed yet"),
  maxPendingReads: optional(whole(1), "waiting reads"),
  maxInflightMessages: optional(whole(1), "messages to one node without a response"),
  maxInflightBytes: optional(whole(1), "bytes of entries sent to one node without a response"),
  maxPromotionLag: optional(
    whole(1),
    "entries that a learner may be missing when it becomes a voter",
  ),
} satisfies Record<keyof NodeLimits, unknown>;

export const options = {
  cluster: required(text("name"), "name of the cluster"),
  id: optional(text("id"), "this node's id among the members"),
  data: optional(text("directory"), "directory of this node's files"),
  members: optional(
    members,
    "a member, such as n1=127.0.0.1:7101,127.0.0.1:8101,127.0.0.1:8201; repeat for each",
  ),
  peers: optional(
    peers,
    "instead of id and members: a DNS name with a port, an SRV name, or a list of all instances",
  ),
  voters: optional(whole(1), "number of members that vote; the leader adds and removes the others"),
  secret: optional(
    secretKind,
    "protects the traffic between the nodes; prefer QUORATE_SECRET, because ps shows flags",
  ),
  secretFile: optional(text("file"), "file with the secret, or with several during a rotation"),
  ephemeral: optional(enabled, "keep all data in memory; A LOCK CAN THEN HAVE TWO HOLDERS"),
  formUntil: optional(
    text("time"),
    "empty nodes form a cluster only in the 24 hours before this time, such as 2027-01-15T12:00Z",
  ),
  listen: {
    peer: optional(text("address"), "address to listen on for other nodes"),
    http: optional(text("address"), "address to listen on for HTTP"),
    client: optional(text("address"), "address to listen on for the binary protocol"),
  },
  advertise: {
    peer: optional(text("address"), "with peers: address for other nodes (default: detected)"),
    http: optional(
      text("address"),
      "with peers: address for redirects; {host} is this node's host",
    ),
    client: optional(text("address"), "with peers: address for the binary protocol"),
  },
  transport: {
    type: required(choice("tcp", "nats"), "the way between the nodes"),
    ...tcpOptions,
    ...natsOptions,
  },
  access: optional(
    accessKind,
    "tokens and certificates of clients, or open; required beyond loopback addresses",
  ),
  client: {
    tls: {
      cert: required(
        text("file"),
        "certificate of the client port, with the host name that clients use (PEM)",
      ),
      key: required(text("file"), "its private key"),
      ca: optional(
        text("file"),
        "authorities of client certificates; with open access, clients need one",
      ),
    },
    ...limits<Exclude<keyof ClientLimits, "maxFrameBytes" | "maxRequestBytes">>(
      {
        maxConnections: "open connections of the client port",
        maxInFlight: "requests of one of these connections that are processed at the same time",
        maxWatches: "open watches on one of them",
        maxUnreadBytes: "bytes of responses that one client has not read",
        maxUnreadBytesTotal: "bytes of responses that all clients have not read",
        readingMs: "time after which a client that does not read its responses is disconnected",
        handshakeMs: "time limit for the handshake of a client",
        frameMs: "time limit for receiving a frame",
        silenceMs: "time after which a silent connection of the client port is closed",
      },
      defaultClientLimits,
    ),
  },
  http: {
    tls: {
      cert: required(
        text("file"),
        "certificate for HTTPS, with the host name that clients use (PEM)",
      ),
      key: required(text("file"), "its private key"),
      ca: optional(
        text("file"),
        "authorities of client certificates, and of the other nodes' HTTPS certificates",
      ),
    },
    hosts: withDefault(
      [],
      hostNames,
      "host names of proxies, and of pages that may change the state",
    ),
    ...limits<keyof HttpLimits>(
      {
        maxConnections: "open HTTP connections",
        probeConnections: "connections of these that are reserved for health checks",
        maxPipelined: "waiting requests on one connection",
        maxWatches: "open HTTP watches",
        maxSnapshots: "snapshots sent to clients at the same time",
        maxBufferedBytes: "bytes of request bodies, and of responses that clients have not read",
        maxHeaderBytes: "bytes of a request's URL and headers",
        headersTimeoutMs: "time limit for receiving the headers of a request",
        requestTimeoutMs: "time limit for receiving a request",
        answerTimeoutMs:
          "time after which a client that does not read its response is disconnected",
        keepAliveTimeoutMs: "time after which an idle connection is closed",
      },
      defaultHttpLimits,
    ),
  },
  storage: {
    type: withDefault("file", choice("file", "sqlite"), "storage of log and snapshots"),
    convert: withDefault(false, enabled, "convert the data of another storage at the start"),
    onCorruption: withDefault(
      "halt",
      choice("halt", "rebuild"),
      "what to do if this node's files are damaged",
    ),
  },
  raft,
  snapshots,
  limits: { ...stateLimits, ...nodeLimits },
  log: {
    level: withDefault(
      "info",
      choice("debug", "info", "warn", "error"),
      "lowest level that is logged",
    ),
    format: withDefault(
      "auto",
      choice("auto", "json", "pretty"),
      "auto: pretty in a terminal, otherwise JSON lines",
    ),
  },
} satisfies Options;

/** A configuration as it was written: keys and types are right, values may be out of bounds. */
export type Given = ValuesOf<typeof options>;

function parseMember(argument: string, previous: unknown): unknown {
  const match = /^([^=,]+)=([^=,]+),([^=,]+)(?:,([^=,]+))?$/.exec(argument);
  const usage =
    "Write it as ID=PEER,HTTP or ID=PEER,HTTP,CLIENT: n1=127.0.0.1:7101,127.0.0.1:8101.";
  if (match === null) throw new InvalidArgumentError(usage);
  const [, id = "", peer, http, client] = match;
  return {
    ...(isObject(previous) && previous),
    [id]: { peer, http, ...(client !== undefined && { client }) },
  };
}
