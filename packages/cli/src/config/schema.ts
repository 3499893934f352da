// The configuration of a node as one valibot schema. This file declares the keys that only the
// command line has. All other keys derive from the rows of the libraries: see library-options.ts.
//
// To add a key of the command line's own:
//
// 1. Add its entry here. Its type, flag, variable, help text and JSON schema derive from the entry.
// 2. Use it in ../service/server.ts, or for a storage or transport in ../service/compose.ts. In
//    `http` and `client`, also add it beside `tls` in check.ts and types.ts, which collect the
//    remaining keys of these two sections in `limits`.
// 3. Run `vitest run documents -u` in this package, which updates the table of keys in docs/.

import { clientLimitOptions, httpLimitOptions, roles } from "@quorate/server/internal";
import type { State } from "@quorate/state";
import type { StartOptions } from "quorate";
import { startOptions } from "quorate/internal";
import * as v from "valibot";
import { entriesOf } from "./library-options.ts";
import {
  address,
  described,
  file,
  hostNames,
  jsonObject,
  section,
  text,
  wholeNumber,
} from "./values.ts";

/** A configuration whose keys are known, with the defaults of the command line's own keys. */
export type Settings = OwnSettings & Omit<StartOptions<State>, keyof OwnSettings | "state">;

/** The compiler does not see the keys that `entriesOf` adds. */
type OwnSettings = v.InferOutput<typeof configSchema>;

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
        v.description("first tokens of every NATS subject; required beyond loopback"),
        v.metadata({
          argument: "prefix",
          hint: "Use letters, digits, '_' and '-', with dots between.",
        }),
      ),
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
  ...entriesOf(clientLimitOptions),
});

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
  ...entriesOf(httpLimitOptions),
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
  id: v.optional(described(text("id"), "this node's id among the members")),
  members: v.optional(members),
  ...entriesOf(startOptions),
  secretFile: v.optional(described(file, "file with the secret, or several during a rotation")),
  listen: v.optional(listen, {}),
  advertise: v.optional(advertise, {}),
  transport: v.optional(transport, {}),
  access: v.optional(access),
  client: v.optional(client, {}),
  http: v.optional(http, {}),
  storage: v.optional(storage, {}),
  log: v.optional(log, {}),
});

/** A limit of a client in `access`. */
function limit(description: string) {
  return v.exactOptional(described(wholeNumber(1), description));
}
