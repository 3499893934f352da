// `GET /v1/status` returns a node's view of itself and the cluster. Any node can answer, even when
// there's no leader.

import type { StatusReport } from "@quorate/client";
import type { LoadedCertificate } from "@quorate/contracts";
import type { DatabaseStatus } from "@quorate/node";
import {
  type ArchiveStatus,
  type BrokerStatus,
  type DiagnosisLine,
  type ElectionCompleted,
  type Health,
  healthOf,
  type MemberHealth,
  type NodeStatus as RaftNodeStatus,
} from "@quorate/raft";
import { joinLines } from "@quorate/raft/internal";
import { emptyQuery } from "@quorate/state/protocol";
import { Hono } from "hono";
import * as v from "valibot";
import { builtIn } from "../middleware/roles.ts";
import { flag, optional } from "../requests/schemas.ts";
import { validateQuery } from "../requests/validators.ts";
import { leader, progress, whole } from "../responses/schemas.ts";
import type { Service } from "../service.ts";
import { statusReport } from "../../node/status-report.ts";
import { jsonResponse } from "../responses/success.ts";
import { leaderOf } from "../responses/problem.ts";
import { notReadyReasonsOf } from "./probes.ts";

/**
 * A cluster member as seen by the responding node. `http` is null if the member doesn't have an
 * HTTP address.
 */
export type MemberStatus = MemberHealth & {
  /** The member's display name, which is unique within the cluster. */
  readonly name: string;
  readonly http: string | null;
};

/** The response body of `GET /v1/status`. */
export type NodeStatus = Omit<StatusReport & Health, "leader" | "members"> & {
  /** Only present on nodes started with `openDatabase`. */
  readonly database?: DatabaseStatus;
  /**
   * Only present if the `archive` option is set. Archive conditions are reported in `conditions`.
   */
  readonly archive?: Omit<ArchiveStatus, "conditions"> | undefined;
  /**
   * Only present if the `witness` option is set. Both fields are false unless this node is the
   * leader.
   */
  readonly witness?: RaftNodeStatus["witness"];
  /** This node's display name. */
  readonly name: string;
  readonly votedFor: string | null;
  /**
   * The ID of the leader known to this node. Unlike `leader`, it's set even if the leader doesn't
   * have an HTTP address.
   */
  readonly leaderId?: string | undefined;
  /** Null if there's no leader or the leader doesn't have an HTTP address. */
  readonly leader: { readonly id: string; readonly http: string } | null;
  /**
   * Milliseconds since this node last heard from a leader, or since startup if it never has.
   * Omitted on the leader.
   */
  readonly leaderContactMs?: number | undefined;
  readonly members: readonly MemberStatus[];
  /** The transport's name, such as `tcp`. Omitted if the transport doesn't have one. */
  readonly transport?: string | undefined;
  /** True while the node listens on two transports, and otherwise omitted. */
  readonly hasBridge?: boolean | undefined;
  readonly broker?: BrokerStatus | undefined;
  /** The certificates for the `peer`, `http` and `client` ports. Omitted if TLS isn't enabled. */
  readonly certificates?: Readonly<Record<string, LoadedCertificate>> | undefined;
  readonly lastElection?: ElectionCompleted | undefined;
  /** Omitted if this node is a member of the cluster. */
  readonly membership?: "joining" | "removed" | undefined;
  /** Explains why this node doesn't have a leader or isn't a member. */
  readonly diagnosis?: string | undefined;
  /** The lines of `diagnosis`, each tagged with the condition that it describes. */
  readonly diagnosisLines?: readonly DiagnosisLine[] | undefined;
  /**
   * The election timeout range currently in effect. It's higher than the configured range while the
   * leader is idle or a host is overloaded.
   */
  readonly electionTimeoutMs: readonly [number, number];
  readonly heartbeatMs: number;
  /** This node's wall-clock time, in milliseconds since the Unix epoch. */
  readonly timeMs: number;
  readonly version?: string | undefined;
  /**
   * Whether this node has just completed a linearizable read, which proves that its leader has a
   * majority. Only present if the request had `?confirm=true`.
   */
  readonly confirmsLeader?: boolean;
  /**
   * The reasons this node fails `/readyz`, or an empty list if it passes. Only present if the
   * request had `?confirm=true`.
   */
  readonly notReadyReasons?: readonly string[];
};

export const CONFIRM_TIMEOUT_MS = 1000;

export const statusQuery: { confirm: v.GenericSchema<string | undefined, boolean | undefined> } = {
  confirm: optional(
    flag,
    "Check that the node is ready and its leader has a majority, which can take a second.",
  ),
};

const text = v.string();
const lastError = v.optional(
  v.object({
    code: text,
    reason: v.optional(text),
    detail: text,
    timeMs: v.number(),
    current: v.boolean(),
  }),
);
const certificate = v.object({
  fingerprint: text,
  validUntilMs: whole,
  issuer: text,
  authorities: v.array(text),
});
const election = v.object({
  ...v.entriesFromList(["type", "leaderId", "reason"], text),
  ...v.entriesFromList(["term", "rounds"], whole),
  ...v.entriesFromList(["silentMs", "startedAtMs", "wonAtMs", "committedAtMs"], v.number()),
  ...v.entriesFromList(["asked", "votes"], v.array(text)),
  previousLeaderId: v.optional(text),
  previousTerm: v.optional(whole),
  isFirst: v.optional(v.boolean()),
  ...v.entriesFromList(["disconnectedAtMs", "pauseMs", "clockOffsetMs"], v.optional(v.number())),
  leaderless: v.optional(v.object({ fromMs: v.number(), untilMs: v.number() })),
  rejections: v.array(v.object({ from: text, reason: text })),
});

export const conditionSchema: v.GenericSchema = v.object({
  code: text,
  reason: v.optional(text),
  detail: text,
  hint: v.optional(text),
  peer: v.optional(text),
  rejectsWrites: v.optional(v.boolean()),
  lacksInitialVoters: v.optional(v.boolean()),
  competingVoters: v.optional(v.array(text)),
});

const diagnosisLine = v.object({
  text,
  ...v.entriesFromList(["code", "reason"], v.optional(text)),
  isHint: v.optional(v.boolean()),
});

const database = v.object({
  ...v.entriesFromList(["sizeBytes", "walBytes", "checkpoints", "waitingWrites"], whole),
  hash: text,
  lastCheckpointMs: v.optional(whole),
  repairedPages: v.optional(whole),
  transaction: v.optional(v.object({ nodeId: text, openMs: whole })),
  activeNodeId: v.optional(text),
});

const archive = v.object({
  name: text,
  keyId: v.optional(text),
  archivedIndex: v.optional(whole),
  lagMs: whole,
  gaps: whole,
});

/**
 * The response schema for the OpenAPI document. The `satisfies` clause makes the build fail if a
 * `NodeStatus` field is missing.
 */
export const statusSchema: v.GenericSchema = v.object({
  ...v.entriesFromList(["cluster", "id", "name", "role", "stateHash"], text),
  ...v.entriesFromList(["term", "commitIndex", "lastApplied", "lastIndex", "firstIndex"], whole),
  ...v.entriesFromList(["heartbeatMs", "timeMs"], v.number()),
  ...v.entriesFromList(["leaderContactMs", "tolerates"], v.optional(whole)),
  ...v.entriesFromList(["leaderId", "membership", "diagnosis", "version"], v.optional(text)),
  limits: v.record(text, whole),
  electionTimeoutMs: v.array(v.number()),
  clusterId: v.nullable(text),
  votedFor: v.nullable(text),
  leader: v.nullable(leader),
  members: v.array(
    v.object({
      id: text,
      name: text,
      version: v.optional(text),
      voter: v.boolean(),
      state: text,
      http: v.nullable(text),
      lastError,
      roundTripMs: v.optional(v.number()),
      ...progress,
    }),
  ),
  conditions: v.array(conditionSchema),
  diagnosisLines: v.optional(v.array(diagnosisLine)),
  transport: v.optional(text),
  hasBridge: v.optional(v.boolean()),
  broker: v.optional(v.object({ name: text, connected: v.boolean(), lastError })),
  certificates: v.optional(v.record(text, certificate)),
  lastElection: v.optional(election),
  database: v.optional(database),
  archive: v.optional(archive),
  witness: v.optional(v.object({ isReady: v.boolean(), isOnOneDisk: v.boolean() })),
  confirmsLeader: v.optional(v.boolean()),
  notReadyReasons: v.optional(v.array(text)),
} satisfies Record<keyof NodeStatus, v.GenericSchema>);

export function statusRoutes(service: Service): Hono {
  return new Hono().get(
    "/v1/status",
    builtIn("monitor", "Get this node's view of the cluster", statusSchema),
    validateQuery(statusQuery),
    async (c) => jsonResponse(c, await reportStatus(service, c.req.valid("query"))),
  );
}

/**
 * `confirm` adds two checks. They're part of the status because, behind a load balancer, a separate request could be
 * answered by a different node.
 */
export async function reportStatus(
  service: Service,
  { confirm }: { readonly confirm: boolean | undefined },
): Promise<NodeStatus> {
  if (confirm !== true) return statusOf(service);
  const options = { forward: true, timeoutMs: CONFIRM_TIMEOUT_MS };
  const reading = service.node.raft.query(emptyQuery, options);
  const confirming = reading.then(
    () => true,
    () => false,
  );
  const [confirmsLeader, notReadyReasons] = await Promise.all([
    confirming,
    notReadyReasonsOf(service),
  ]);
  return { ...statusOf(service), confirmsLeader, notReadyReasons };
}

function statusOf(service: Service): NodeStatus {
  const { monitor } = service.node;
  const [minTimeoutMs, maxTimeoutMs] = monitor.timing.electionTimeoutMs;
  const status = service.node.raft.currentStatus();
  const { role } = status;
  const { members, ...health } = healthOf(service.node);
  const diagnosisLines = service.diagnose();
  return {
    ...statusReport(service.node),
    name: monitor.names.of(status.id),
    votedFor: status.votedFor ?? null,
    leaderId: status.leaderId,
    leader: leaderOf(service, status.leaderId),
    leaderContactMs:
      role === "leader"
        ? undefined
        : Math.round(status.leaderHeardMsAgo ?? monitor.leaderContactMs),
    members: members.map((member) => ({
      ...member,
      name: monitor.names.of(member.id),
      http: service.node.addresses.of(member.id)?.http ?? null,
    })),
    ...health,
    archive: status.archive && progressOf(status.archive),
    witness: status.witness,
    transport: monitor.transportName,
    hasBridge: monitor.hasBridge,
    broker: monitor.links.broker,
    certificates:
      monitor.certificates.size === 0 ? undefined : Object.fromEntries(monitor.certificates),
    lastElection: monitor.lastElection,
    membership: membershipOf(status),
    diagnosis: diagnosisLines && joinLines(diagnosisLines),
    diagnosisLines,
    electionTimeoutMs: [
      minTimeoutMs + status.contactTimeoutMs - maxTimeoutMs,
      status.contactTimeoutMs,
    ],
    heartbeatMs: monitor.timing.heartbeatMs,
    timeMs: monitor.wallClock(),
    version: service.version ?? monitor.names.own.version,
  };
}

function progressOf(status: ArchiveStatus): NodeStatus["archive"] {
  const { name, keyId, archivedIndex, lagMs, gaps } = status;
  return { name, keyId, archivedIndex, lagMs, gaps };
}

function membershipOf({ isRemoved, isWaitingToBeAdded }: RaftNodeStatus): NodeStatus["membership"] {
  if (isRemoved) return "removed";
  return isWaitingToBeAdded ? "joining" : undefined;
}
