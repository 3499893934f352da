// Authenticates incoming messages. The broker controls who can publish to each subject, so we only
// need to check that the sender in the envelope matches the sender in the subject.

import {
  type Codec,
  codeOf,
  type Envelope,
  messageOf,
  type TransportIdentity,
} from "@quorate/contracts";
import { decodeEnvelope, printable, type UnknownEnvelope } from "@quorate/contracts/adapter-kit";
import type { Failure } from "./failure.ts";
import { subjectToken } from "./subjects.ts";

/**
 * Decodes and verifies a message, returning either its envelope or the reason it should be dropped.
 * `sender` is the sender's token from the subject. Never throws.
 */
export function readMessage(
  { sender, data }: { readonly sender: string; readonly data: Uint8Array },
  { clusterName, nodeId }: TransportIdentity,
  codec: Codec,
): Envelope | UnknownEnvelope | Failure {
  let envelope: Envelope | UnknownEnvelope;
  try {
    // Pass the codec a plain Uint8Array, or the decoded entries would end up as Buffers.
    envelope = decodeEnvelope(codec, new Uint8Array(data.buffer, data.byteOffset, data.byteLength));
  } catch (error) {
    return garbage(codeOf(error) ?? "QUORATE_DECODE_FAILED", messageOf(error));
  }
  const { from, to } = envelope.message;
  if (envelope.clusterName !== clusterName) {
    const detail =
      `message is from cluster "${envelope.clusterName}", but ` +
      `this is cluster "${clusterName}"`;
    return garbage("QUORATE_CLUSTER_MISMATCH", detail);
  }
  if (subjectToken(from) !== sender || from === nodeId) {
    return forged(`message claims to be from node "${from}", but was published as "${sender}"`);
  }
  return to === nodeId
    ? envelope
    : forged(`message is addressed to node "${to}", but was published to node "${nodeId}"`);
}

function forged(detail: string): Failure {
  return { ...garbage("QUORATE_DECODE_FAILED", detail), reason: "senderForged" };
}

function garbage(code: string, detail: string): Failure {
  return { code, detail: printable(detail) };
}
