// The probes of supervisors and load balancers: `/livez` asks whether a restart would help, `/readyz` whether requests sent to
// this node can be answered. A rolling restart waits for `/readyz` before it stops the next node, so a node is not ready
// before it has caught up with the leader, and its vote counts.

import { codeOf } from "@quorate/contracts";
import { isInPlace } from "@quorate/node";
import { emptyQuery } from "@quorate/state/internal";
import type { Service } from "../service.ts";
import { problemResponse, requestError } from "../responses/problem.ts";

/** Time in which a ready node catches up with the leader, in ms. Probes of Kubernetes wait for one second by default. */
const catchUpMs = 800;

const hasFailed = "the node has stopped because of an error, which is in its log";

/** Returns the health check at this path, if there is one. Only these two answer without a token, and to any host name. */
export function healthCheckAt(path: string): string | undefined {
  return /^\/(livez|readyz)(?:[?#]|$)/.exec(path)?.[1];
}

/** Whether a request monitors the node. Such requests must be answered also under overload. */
export function isProbe(path: string): boolean {
  return /^\/(?:metrics|v1\/status)(?:[?#]|$)/.test(path) || healthCheckAt(path) !== undefined;
}

/** `GET /livez`: false only if a restart would help. Does not depend on other nodes. */
export function livenessResponse(service: Service, { url }: Request): Response {
  return service.node.raft.currentStatus().state === "failed"
    ? notReady(service, url, [hasFailed])
    : ok();
}

/**
 * `GET /readyz`. With `?writes=optional`, a node is ready if it answers reads. One check serves all requests that arrive while it
 * runs, so that probes cost little.
 */
export class ReadinessRoute {
  #check: Promise<[reads: readonly string[], writes: readonly string[] | undefined]> | undefined;

  async get(
    service: Service,
    { url }: Request,
    query: { writes: string | undefined },
  ): Promise<Response> {
    this.#check ??= Promise.all([reasonsOf(service), service.node.writeRefusals()]).finally(() => {
      this.#check = undefined;
    });
    const [reads, writes = reads.length > 0 ? [] : ["the leader does not respond"]] =
      await this.#check;
    const reasons = [
      ...reads,
      ...(query.writes === "optional" ? [] : writeReasons(service, writes)),
    ];
    return reasons.length === 0 ? ok() : notReady(service, url, reasons);
  }
}

function writeReasons(
  { node: { raft } }: Service,
  leaderRefusals: readonly string[],
): readonly string[] {
  const own = "the disk has hardly any space left, so the node takes no writes; free some";
  return raft.currentStatus().isShortOfSpace
    ? [own]
    : leaderRefusals.map((cause) => `writes are refused: ${cause}`);
}

/** Returns why the node cannot answer reads. */
async function reasonsOf(service: Service): Promise<readonly string[]> {
  const reasons = knownReasons(service);
  if (reasons.length > 0) return reasons;
  const lag = await lagOf(service);
  if (lag === undefined) return placeReasons(service);
  // Meanwhile, the node may have lost its leader.
  const later = knownReasons(service);
  return later.length > 0 ? later : [lag];
}

/** A member on a new disk answers reads before it votes. The next node must not stop yet. */
function placeReasons({ node: { raft } }: Service): readonly string[] {
  const reason =
    "its vote does not count yet: it waits for its readmission, its promotion, " +
    "or the commit of a change of the members";
  const status = raft.currentStatus();
  if (status.isAwaitingVoters)
    return ["it is a learner, and a voter is missing, silent or leaving"];
  return isInPlace(status) ? [] : [reason];
}

function knownReasons(service: Service): readonly string[] {
  const { state, leaderId } = service.node.raft.currentStatus();
  const reasons: string[] = [];
  if (service.isDraining()) reasons.push("the node is shutting down");
  if (state === "failed") reasons.push(hasFailed);
  if (state === "closed") reasons.push("the node is closed");
  if (leaderId === undefined) reasons.push("no leader is known");
  const { outdated } = service.node.machine;
  if (outdated !== undefined) reasons.push(outdated.message);
  const explanation = service.explain();
  if (explanation !== undefined) reasons.push(explanation);
  return reasons;
}

/**
 * Returns why this node cannot answer a linearizable read, which requires everything that the leader has committed by now. The
 * commit index that a follower knows is not sufficient: its leader announces only entries that the follower has.
 */
async function lagOf({ node: { raft } }: Service): Promise<string | undefined> {
  try {
    await raft.query(emptyQuery, { forward: true, timeoutMs: catchUpMs });
    return undefined;
  } catch (error) {
    const { incomingSnapshot, lastApplied } = raft.currentStatus();
    if (incomingSnapshot !== undefined) {
      const { index, receivedBytes, sizeBytes } = incomingSnapshot;
      const progress = `${receivedBytes} of ${sizeBytes} bytes have arrived`;
      return `the node installs a snapshot from the leader that ends with index ${index}: ${progress}`;
    }
    if (codeOf(error) !== "QUORATE_READ_TIMEOUT" && error instanceof Error) return error.message;
    return `the node has not caught up with the leader: it has applied the log up to index ${lastApplied}`;
  }
}

function notReady(service: Service, url: string, reasons: readonly string[]): Response {
  const message = `${service.node.id} is not ready: ${reasons.map((reason) => reason.replace(/\.$/, "")).join("; ")}.`;
  return problemResponse(service, url, requestError("QUORATE_NOT_READY", message, { reasons }));
}

function ok(): Response {
  return Response.json({ status: "ok" }, { headers: { "cache-control": "no-store" } });
}
