// Lets the leader access the archive through its partner, to find out what the partner would see
// during a failover. The partner could be using different credentials, a different gateway or even
// a different bucket.

import { messageOf } from "@quorate/contracts";
import { archiveFolder, archiveKey, schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { decodeJson, encodeJson } from "../messaging/json.ts";
import type { PeerCalls } from "../messaging/peer-calls.ts";
import { type Objects, REQUEST_LIMIT_MS } from "./objects.ts";

/** The first byte of a witness request. See `peer-calls.ts`. */
const CALL_TYPE = 0x86;
/**
 * This is longer than the partner's own request timeout, so that the partner has time to tell the
 * leader that the archive is hanging.
 */
const CALL_LIMIT_MS = REQUEST_LIMIT_MS + 1000;
/**
 * Individual calls are retried because a probe involves many of them. If every lost message
 * restarted the probe, it would rarely succeed on a lossy link.
 */
const MAX_ATTEMPTS = 3;

type Request = { readonly action: keyof Objects | "probePassed"; readonly path: string };
type Response = { readonly names: readonly string[]; readonly failure?: string };

const { listOf, object, oneOf, optional, string } = schema;
const requestSchema = object<Request>({
  action: oneOf("put", "list", "delete", "probePassed"),
  path: (value, path) => archiveFolder(value, path) && archiveKey(value, path),
});
const responseSchema = object<Response>({ names: listOf(string), failure: optional(string) });

export class PartnerError extends Error {
  readonly id: NodeId;
  readonly reason: "silent" | "optionMissing" | "unreachable";

  constructor(id: NodeId, reason: PartnerError["reason"], message: string = reason) {
    super(message);
    this.id = id;
    this.reason = reason;
  }
}

/**
 * Accesses the witness objects through the partner node. All failures are reported as a
 * `PartnerError`.
 */
export class Partner implements Objects {
  readonly id: NodeId;
  readonly #peerCalls: Pick<PeerCalls, "call">;
  readonly #signal: AbortSignal;

  constructor(id: NodeId, peerCalls: Pick<PeerCalls, "call">, signal: AbortSignal) {
    this.id = id;
    this.#peerCalls = peerCalls;
    this.#signal = signal;
  }

  async put(path: string): Promise<void> {
    await this.#call({ action: "put", path });
  }

  list(folder: string): Promise<readonly string[]> {
    return this.#call({ action: "list", path: folder });
  }

  async delete(path: string): Promise<void> {
    await this.#call({ action: "delete", path });
  }

  async reportProbePassed(): Promise<void> {
    await this.#call({ action: "probePassed", path: "" });
  }

  async #call(request: Request): Promise<readonly string[]> {
    const bytes = await this.#send(Uint8Array.of(CALL_TYPE, ...encodeJson(request)));
    // This cast is safe because `decodeJson` validates the value against the schema.
    const response = decodeJson(bytes, responseSchema) as Response | undefined;
    if (response === undefined) throw new PartnerError(this.id, "optionMissing");
    if (response.failure !== undefined) {
      throw new PartnerError(this.id, "unreachable", response.failure);
    }
    return response.names;
  }

  async #send(call: Uint8Array): Promise<Uint8Array> {
    const options = { timeoutMs: CALL_LIMIT_MS, signal: this.#signal };
    for (let attempt = 0; attempt < MAX_ATTEMPTS && !this.#signal.aborted; attempt += 1) {
      const bytes = await this.#peerCalls.call(this.id, call, options).catch(() => undefined);
      if (bytes !== undefined) return bytes;
    }
    throw new PartnerError(this.id, "silent");
  }
}

/** Handles the leader's requests to access the archive through this node. */
export function serveLeader(peerCalls: PeerCalls, own: Objects, onProbePassed: () => void): void {
  async function respond({ action, path }: Request): Promise<Response> {
    if (action === "list") return { names: await own.list(path) };
    if (action === "probePassed") onProbePassed();
    else await own[action](path);
    return { names: [] };
  }
  peerCalls.handle(CALL_TYPE, (call) => {
    // This cast is safe because `decodeJson` validates the value against the schema.
    const request = decodeJson(call.subarray(1), requestSchema) as Request | undefined;
    if (request === undefined) return undefined;
    const onError = (error: unknown) => encodeJson({ names: [], failure: messageOf(error) });
    return respond(request).then(encodeJson, onError);
  });
}
