// The configuration of a node as one valibot schema. This file checks each value alone. check.ts
// applies the rules that involve several keys.
//
// To add a key:
//
// 1. Add its entry here. Its type, flag, variable, help text and JSON schema derive from the entry.
// 2. Only for a key in `http` or `client` that is not a limit: add it beside `tls` in check.ts and
//    types.ts. They collect the remaining keys of these two sections in `limits`.
// 3. Pass the value on in ../service/server.ts, and for a storage or transport in
//    ../service/compose.ts. The compiler does not report an unused key. The keys of `raft` and
//    `limits` need no such step: those sections reach the node whole.
// 4. Run `vitest run documents -u` in this package, which updates the table of keys in docs/.

import { optionRules } from "@quorate/node/internal";
import type { NodeLimits, RaftTuning, SnapshotOptions } from "@quorate/raft";
import { DEFAULT_CLUSTER } from "@quorate/raft/internal";
import type { ClientLimits } from "@quorate/server";
import {
  defaultClientLimits,
  defaultHttpLimits,
  type HttpLimits,
  roles,
} from "@quorate/server/internal";
import type { StateLimits } from "@quorate/state";
import * as v from "valibot";
import {
  address,
  described,
  file,
  hostNames,
  jsonObject,
  milliseconds,
  millisecondsRange,
  name,
  section,
  shareOfTime,
  stringOrStrings,
  text,
  trueOrFalse,
  wholeNumber,
} from "./values.ts";

/** A configuration whose keys and types are correct, with its defaults filled in. */
export type Settings = v.InferOutput<typeof configSchema>;

/** The entries of a section that must have a key for each option of a library. */
type EntriesFor<Options> = Record<keyof Options, v.GenericSchema>;

const member = section({
  peer: v.optional(described(address, "address for other nodes")),
  http: described(address, "address for HTTP"),
  client: v.optional(described(address, "address for the binary protocol")),
});

const members = v.pipe(
  jsonObject,
  v.record(v.string(), member),
  v.minEntries(1, "is empty"),
  v.description("a member, such as n1=127.0.0.1:7101,127.0.0.1:8101; repeat the flag for each"),
  v.metadata({
    argument: "id=peer,http[,client]",
    hint: "List every node of the cluster with its addresses, including this node.",
  }),
);

const peers = v.pipe(
  stringOrStrings,
  v.description(
    "instead of id and members: a DNS name with a port, an SRV name, or a list of all nodes",
  ),
  v.metadata({ argument: "name|address,address" }),
);

export const secretHint = "Create one with openssl rand -base64 32. A password is not sufficient.";

const secret = v.pipe(
  stringOrStrings,
  v.description(
    "protects the traffic between the nodes; prefer QUORATE_SECRET, because ps shows flags",
  ),
  v.metadata({ argument: "secret,secret", hint: secretHint, isSecret: true }),
);

const data = v.pipe(
  v.string(),
  v.nonEmpty("is empty"),
  v.description("directory of this node's files"),
  v.metadata({ argument: "directory", hint: "Set it to the directory for this node's files." }),
);

const bootstrapUntil = described(
  text("time"),
  "empty nodes bootstrap a cluster only in the 24 hours before this time, such as 2027-01-15T12:00Z",
);

const listen = section({
  peer: v.optional(described(address, "address to listen on for other nodes")),
  http: v.optional(described(address, "address to listen on for HTTP")),
  client: v.optional(described(address, "address to listen on for the binary protocol")),
});

const advertise = section({
  peer: v.optional(described(address, "with peers: address for other nodes (default: detected)")),
  http: v.optional(
    described(address, "with peers: address for redirects; {host} is this node's host"),
  ),
  client: v.optional(described(address, "with peers: address for the binary protocol")),
});

/** The keys of `transport` that only one type of transport accepts. */
export const transportEntries = {
  tcp: {
    insecure: v.optional(described(v.boolean(), "allow plain TCP beyond loopback addresses")),
    tls: v.optional(
      section({
        ca: described(file, "authorities that sign the nodes' certificates (PEM)"),
        cert: described(file, "this node's certificate"),
        key: described(file, "this node's private key"),
      }),
    ),
  },
  nats: {
    servers: v.optional(
      v.pipe(
        v.array(v.string(), "must be an array of strings"),
        v.description("NATS servers, such as nats://127.0.0.1:4222; passwords belong in the file"),
        v.metadata({ argument: "url,url" }),
      ),
    ),
    subjectPrefix: v.optional(
      v.pipe(
        v.string(),
        v.regex(
          /^[\w-]+(?:\.[\w-]+)*$/,
          ({ received }) => `${received} is not a valid subject prefix`,
        ),
        v.description("first tokens of every NATS subject"),
        v.metadata({
          argument: "prefix",
          hint: "Use letters, digits, '_' and '-', with dots between.",
        }),
      ),
      "raft",
    ),
  },
};

const transport = section({
  type: v.optional(described(v.picklist(["tcp", "nats"]), "transport between the nodes"), "tcp"),
  ...transportEntries.tcp,
  ...transportEntries.nats,
});

const rateLimits = section({
  requestsPerSecond: limit("requests of one client to one node"),
  bytesPerSecond: limit("bytes of one client's requests and responses"),
  maxWatches: limit("open watches and event streams of one client"),
});

const grant = {
  name: described(v.string(), "name of the client; for a certificate, its common name"),
  role: described(v.picklist(roles), "each role includes the roles before it"),
  limits: v.exactOptional(rateLimits),
};

const accessRules = section({
  tokens: v.exactOptional(
    v.array(section({ ...grant, hash: described(v.string(), "SHA-256 hash of the token") })),
  ),
  certificates: v.exactOptional(v.array(section(grant))),
  limits: v.exactOptional(rateLimits),
  insecure: v.exactOptional(
    described(v.boolean(), "allow tokens without TLS beyond loopback addresses"),
  ),
});

const access = v.pipe(
  v.union([v.literal("open"), accessRules], 'must be "open" or an object'),
  v.description("tokens and certificates of clients, or open; required beyond loopback addresses"),
  // A wrong value may be a token in the wrong place.
  v.metadata({ argument: "open", hint: 'See the guide "Control access".', isSecret: true }),
);

const clientLimits = {
  maxConnections: "open connections of the client port",
  maxInFlight: "requests of one connection that are processed at the same time",
  maxWatches: "open watches on one connection",
  maxUnreadBytes: "bytes of responses that one client has not read",
  maxUnreadBytesTotal: "bytes of responses that all clients together have not read",
  readingMs: "time after which a client that does not read its responses is disconnected",
  handshakeMs: "time limit for the handshake of a client",
  frameMs: "time limit for receiving a frame",
  silenceMs: "time after which a silent connection of the client port is closed",
} satisfies Record<Exclude<keyof ClientLimits, "maxFrameBytes" | "maxRequestBytes">, string>;

const client = section({
  tls: v.optional(
    section({
      cert: described(file, "certificate of the client port, for the host that clients use (PEM)"),
      key: described(file, "private key of the client port"),
      ca: v.exactOptional(
        described(file, "authorities of client certificates; with open access, clients need one"),
      ),
    }),
  ),
  ...limitsWithDefaults(clientLimits, defaultClientLimits),
});

const httpLimits = {
  maxConnections: "open HTTP connections",
  probeConnections: "HTTP connections that are reserved for health checks",
  maxPipelined: "waiting requests on one connection",
  maxWatches: "open HTTP watches",
  maxSnapshots: "snapshots sent to clients at the same time",
  maxBufferedBytes: "bytes of request bodies, and of responses that clients have not read",
  maxHeaderBytes: "bytes of a request's URL and headers",
  headersTimeoutMs: "time limit for receiving the headers of a request",
  requestTimeoutMs: "time limit for receiving a request",
  responseTimeoutMs: "time after which a client that does not read its response is disconnected",
  keepAliveTimeoutMs: "time after which an idle connection is closed",
} satisfies Record<keyof HttpLimits, string>;

const http = section({
  tls: v.optional(
    section({
      cert: described(file, "certificate for HTTPS, for the host that clients use (PEM)"),
      key: described(file, "private key for HTTPS"),
      ca: v.exactOptional(
        described(file, "authorities of client certificates and of other nodes' HTTPS ports"),
      ),
    }),
  ),
  hosts: v.optional(
    described(hostNames, "host names of proxies, and of pages that may change the state"),
    [],
  ),
  ...limitsWithDefaults(httpLimits, defaultHttpLimits),
});

export const storageTypes = ["file", "sqlite"] as const;

const storage = section({
  type: v.optional(
    described(v.picklist(storageTypes), "storage of the log and the snapshots"),
    "file",
  ),
  convert: v.optional(
    described(v.boolean(), "convert the data of another storage at the start"),
    false,
  ),
  onCorruption: v.optional(
    described(v.picklist(["halt", "rebuild"]), "what to do if this node's files are corrupted"),
    "halt",
  ),
});

const { timing, protection, reads, membership } = optionRules;

const raft = section({
  electionTimeoutMs: v.optional(
    described(millisecondsRange, "bounds of the election timeout"),
    timing.electionTimeoutMs.default,
  ),
  heartbeatMs: v.optional(
    described(milliseconds, "a leader's heartbeat interval"),
    timing.heartbeatMs.default,
  ),
  adaptive: v.optional(
    described(
      trueOrFalse,
      "extend timeouts under overload, and send fewer heartbeats when idle " +
        "(default: true, unless the election timeout or the heartbeat interval is set)",
    ),
  ),
  preVote: v.optional(
    described(trueOrFalse, "before an election, check that a majority would vote for this node"),
    protection.preVote.default,
  ),
  leaderLease: v.optional(
    described(trueOrFalse, "refuse to vote while the leader is in contact"),
    protection.leaderLease.default,
  ),
  checkQuorum: v.optional(
    described(trueOrFalse, "a leader without contact to a majority steps down"),
    protection.checkQuorum.default,
  ),
  leaseReads: v.optional(
    described(trueOrFalse, "serve lease reads without a round trip, if a majority sets this key"),
    reads.lease.default,
  ),
  maxClockDrift: v.optional(
    described(shareOfTime, "largest difference in clock speed, as a share of elapsed time"),
    reads.maxClockDrift.default,
  ),
  diskStallMs: v.optional(
    described(milliseconds, "a node whose disk completes no write for this long does not lead"),
    timing.diskStallMs.default,
  ),
  readmission: v.optional(
    described(
      v.picklist(["automatic", "manual"]),
      "readmission of a member that lost its disk; manual: by the command members readmit",
    ),
    membership.readmission.default,
  ),
} satisfies EntriesFor<RaftTuning>);

const snapshots = section({
  everyEntries: limit("take a snapshot after so many entries, even if the log has grown little"),
  retainEntries: limit("most entries to keep in the log after a snapshot", { min: 0 }),
  retainBytes: limit("most bytes of entries to keep in the log after a snapshot", { min: 0 }),
  pinnedBytes: limit("bytes of entries to keep for a node that is receiving an older snapshot"),
} satisfies EntriesFor<Omit<SnapshotOptions, "store">>);

/** The keys of `limits` that bound the state. Their defaults depend on the available memory. */
export const stateLimitEntries = {
  maxStateBytes: limit("memory of the state in bytes"),
  maxEffectBytes: limit("bytes of the writes and results of one request"),
  feedBytes: limit("bytes of the latest writes that the change feed keeps"),
  maxResultBytes: limit("memory of the results that are kept for retried requests"),
  keyWindowMs: limit("how long an idempotency key is recognized", { min: 1000 }),
} satisfies Partial<EntriesFor<StateLimits>>;

const nodeLimitEntries = {
  maxCommandBytes: limit("largest call, and largest entry of the log"),
  maxUncommittedBytes: limit("bytes of writes that are not committed yet"),
  maxPendingReads: limit("reads that wait for the confirmation of a majority"),
  maxInflightMessages: limit("messages to one node without a response"),
  maxInflightBytes: limit("bytes of entries sent to one node without a response"),
  maxPromotionLag: limit("entries that a learner may be missing when it becomes a voter"),
} satisfies EntriesFor<NodeLimits>;

const log = section({
  level: v.optional(
    described(v.picklist(["debug", "info", "warn", "error"]), "lowest level that is logged"),
    "info",
  ),
  format: v.optional(
    described(v.picklist(["auto", "json", "pretty"]), "auto: pretty in a terminal, otherwise JSON"),
    "auto",
  ),
});

export const configSchema = section({
  cluster: v.optional(described(name, "name of the cluster"), DEFAULT_CLUSTER),
  id: v.optional(described(text("id"), "this node's id among the members")),
  data: v.optional(data),
  members: v.optional(members),
  peers: v.optional(peers),
  voters: v.optional(
    described(
      wholeNumber(1),
      "number of members that vote; the leader adds and removes the others",
    ),
  ),
  secret: v.optional(secret),
  secretFile: v.optional(described(file, "file with the secret, or several during a rotation")),
  ephemeral: v.optional(
    described(v.boolean(), "keep all data in memory; A LOCK CAN THEN HAVE TWO HOLDERS"),
  ),
  bootstrapUntil: v.optional(bootstrapUntil),
  listen: v.optional(listen, {}),
  advertise: v.optional(advertise, {}),
  transport: v.optional(transport, {}),
  access: v.optional(access),
  client: v.optional(client, {}),
  http: v.optional(http, {}),
  storage: v.optional(storage, {}),
  raft: v.optional(raft, {}),
  snapshots: v.optional(snapshots, {}),
  limits: v.optional(section({ ...stateLimitEntries, ...nodeLimitEntries }), {}),
  log: v.optional(log, {}),
});

/** An optional whole number. If it is missing, the library that uses it applies its default. */
function limit(description: string, { min = 1 } = {}) {
  return v.exactOptional(described(wholeNumber(min), description));
}

/** Returns an entry for each described limit, with the default of the library. */
function limitsWithDefaults<Key extends string>(
  descriptions: Readonly<Record<Key, string>>,
  defaults: Readonly<Record<NoInfer<Key>, number>>,
) {
  const entryOf = (description: string, defaultValue: number) =>
    v.optional(described(wholeNumber(1), description), defaultValue);
  // Object.keys and Object.fromEntries lose the type of the keys.
  const keys = Object.keys(descriptions) as Key[];
  const entries = keys.map((key) => [key, entryOf(descriptions[key], defaults[key])]);
  return Object.fromEntries(entries) as Record<Key, ReturnType<typeof entryOf>>;
}
