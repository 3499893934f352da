// The hello and the welcome between servers, and the reasons for which a connection is refused or closed.

import { HandshakeFields, printable } from "@quorate/connection";
import { codeOf, type Lane, type TransportIdentity } from "@quorate/contracts";
import { lanes } from "@quorate/contracts/adapter-kit";

/** The dialler's first frame. */
export type Hello = TransportIdentity & {
  /** The node id that the dialler's settings give for this address. */
  readonly expects: string;
  readonly lane: Lane;
  /** The protocol versions that the dialler supports. */
  readonly versions: readonly number[];
  readonly codec: { readonly name: string; readonly version: number };
  /** The latest term that the dialler has sent messages in; absent before the first one. */
  readonly term?: number;
};

/** The answer that accepts a hello. `version` is one of the hello's. */
export type Welcome = TransportIdentity & { readonly version: number };

/** The cause of a closed connection. */
export type Failure = {
  readonly code: string;
  /** Names the peer and the address; without ports or times that change with every attempt. */
  readonly detail: string;
  /** If one server refuses the other one as a non-member: the log index of the configuration that it used. */
  readonly configurationIndex?: number;
};

/** The error codes of this transport. */
export const codes = {
  unreachable: "QUORATE_PEER_UNREACHABLE",
  unknownPeer: "QUORATE_PEER_UNKNOWN",
  clusterMismatch: "QUORATE_CLUSTER_MISMATCH",
  peerMismatch: "QUORATE_PEER_MISMATCH",
  versionMismatch: "QUORATE_VERSION_MISMATCH",
  duplicateId: "QUORATE_DUPLICATE_ID",
  garbage: "QUORATE_DECODE_FAILED",
  tlsRequired: "QUORATE_TLS_REQUIRED",
  certificateMismatch: "QUORATE_CERTIFICATE_MISMATCH",
  certificateRefused: "QUORATE_CERTIFICATE_REFUSED",
} as const;

/** @throws QuorateError `QUORATE_DECODE_FAILED` naming the field that is wrong. */
export function readHello(payload: Uint8Array): Hello {
  const fields = HandshakeFields.read("hello", payload);
  const lane = lanes.find((one) => fields.has("lane") && one === fields.text("lane"));
  if (lane === undefined) throw fields.malformed("lane");
  const codec = fields.object("codec");
  return {
    ...readIdentity(fields),
    expects: fields.text("expects"),
    lane,
    versions: fields.versions(),
    codec: { name: codec.text("name"), version: codec.count("version") },
    ...(fields.has("term") && { term: fields.count("term") }),
  };
}

/** @throws QuorateError as `readHello`. */
export function readWelcome(payload: Uint8Array): Welcome {
  const fields = HandshakeFields.read("welcome", payload);
  return { ...readIdentity(fields), version: fields.count("version") };
}

/** Describes an error that was thrown while a frame was read or written. */
export function failureOf(error: unknown): Failure {
  const detail = printable(error instanceof Error ? error.message : String(error));
  return { code: codeOf(error) ?? codes.garbage, detail };
}

function readIdentity(fields: HandshakeFields): TransportIdentity {
  return {
    clusterId: fields.text("clusterId"),
    nodeId: fields.text("nodeId"),
    incarnation: fields.text("incarnation"),
  };
}
