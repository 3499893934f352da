// The dashboard's view model, as plain data. All timestamps are Unix milliseconds.

/** The state of the cluster at one point in time. */
export type Picture = {
  readonly timeMs: number;
  readonly title: string;
  /** The node whose view is being shown. Unset in the demo, which polls every node. */
  readonly viewer?: string;
  /**
   * Set if the viewing node has no data or isn't a member, in which case it can't describe the
   * cluster.
   */
  readonly outsider?: "empty" | "joining" | "removed" | undefined;
  /** True if the viewing node's replica is missing more than just the latest writes. */
  readonly isBehind?: boolean;
  /**
   * The length of the viewing node's log. Only set while the node doesn't know its commit index.
   */
  readonly storedEntries?: number | undefined;
  /**
   * True if the viewing node is ready to bootstrap a cluster, but some initial voters aren't
   * responding.
   */
  readonly lacksInitialVoters?: boolean;
  /** The leader's ID, if the member information came from the leader. */
  readonly reporter?: string | undefined;
  readonly members: readonly Member[];
  /** The faulty links between nodes, with one entry per direction. */
  readonly links: readonly Link[];
  /**
   * How many more voter failures the cluster can tolerate. Negative if there's no majority, and
   * undefined if the viewing node is a follower that doesn't have a report from its leader.
   */
  readonly tolerates: number | undefined;
  readonly pairTrouble?: PairTrouble | undefined;
  /** The reason the leader is rejecting writes, if it is. */
  readonly rejection?: string | undefined;
  /** Conditions that need their own warning because the headline and the ring don't convey them. */
  readonly conditions: readonly Condition[];
  /** The nodes' raw messages for conditions that the headline and the ring already convey. */
  readonly details?: readonly string[];
  /** Ordered from oldest to newest. */
  readonly elections: readonly Election[];
  readonly lanes: readonly Lane[];
  /**
   * The number of acknowledged writes in the demo, or of committed entries on a node's dashboard.
   */
  readonly total: number;
  readonly archive?: ArchiveProgress | undefined;
  /** How much `total` grew during each completed second. */
  readonly bars: readonly { readonly atMs: number; readonly count: number }[];
  readonly demo?: {
    readonly lost: number;
    readonly doubled: number;
    readonly lastWriteAtMs: number | undefined;
    /** Empty once the run has ended. */
    readonly actions: readonly Action[];
    readonly verdict: { readonly holds: boolean; readonly problems: readonly string[] } | undefined;
  };
};

/** A node, as displayed on the dashboard. */
export type Member = {
  readonly id: string;
  readonly role: Role;
  readonly term: number;
  readonly version?: string | undefined;
  readonly isLearner?: boolean;
  readonly trouble?: Trouble | undefined;
  /** The ID of the leader that this member follows. */
  readonly follows?: string | undefined;
  /** The number of committed entries that the member hasn't stored yet. */
  readonly missingEntries?: number | undefined;
  readonly roundTripMs?: number | undefined;
  /** The time since the member last heard from the leader, and the maximum election timeout. */
  readonly timer?: { readonly elapsedMs: number; readonly timeoutMs: number } | undefined;
  /** The URL of the member's own dashboard. */
  readonly url?: string | undefined;
};

/** What's wrong with a member, worded to complete the sentence "n1 is …". */
export type Trouble =
  | "unreachable"
  | "catching up"
  | "being rebuilt"
  | "in another cluster"
  | "down"
  | "paused"
  | "cut off"
  | "not responding";

/** Why a two-node cluster with a witness is degraded. In the last two states, there's no leader. */
export type PairTrouble = "onOneDisk" | "witnessUnusable" | "waitsForPartner" | "waitsForEither";

type DiagnosisLine = {
  readonly text: string;
  readonly code?: string | undefined;
  readonly reason?: string | undefined;
};

export type Condition = {
  readonly code?: string;
  readonly reason?: string | undefined;
  readonly peer?: string | undefined;
  readonly detail: string;
  readonly hint?: string | undefined;
  readonly rejectsWrites?: boolean;
  readonly lacksInitialVoters?: boolean | undefined;
};

export type ArchiveProgress = {
  readonly name: string;
  readonly archivedIndex?: number | undefined;
  readonly lagMs: number;
};

export type Period = { readonly fromMs: number; readonly untilMs: number };

export type Role = "leader" | "candidate" | "follower" | "away" | "unknown";

/** A fault in one direction of the link between two members, with a short label describing it. */
export type Link = {
  readonly from: string;
  readonly to: string;
  readonly isCut: boolean;
  readonly label: string;
};

/** A member's role changes, oldest first. Each role lasts until the next change. */
export type Lane = {
  readonly id: string;
  readonly version?: string | undefined;
  readonly changes: readonly {
    readonly atMs: number;
    readonly role: Role;
    readonly term: number;
  }[];
};

/** A fault that the demo injected or repaired. */
export type Incident = { readonly atMs: number; readonly text: string; readonly isFault: boolean };

/**
 * A button in the demo. It applies to its `target`, which is either a member ("n1") or a link
 * ("n1–n2"), or to the whole cluster if there's no target.
 */
export type Action = {
  readonly id: string;
  readonly label: string;
  readonly target?: string;
  readonly key?: string | undefined;
  /** Repair buttons are always shown, regardless of which target is selected. */
  readonly isRepair?: boolean;
};

/** A node's `electionCompleted` event. The demo adds the last two fields. */
export type Election = {
  readonly term: number;
  readonly leaderId: string;
  readonly previousLeaderId?: string | undefined;
  readonly previousTerm?: number | undefined;
  readonly isFirst?: boolean | undefined;
  readonly reason: "start" | "leaderSilent" | "leaderDisconnected" | "steppedDown" | "transfer";
  readonly silentMs: number;
  readonly rounds: number;
  readonly asked: readonly string[];
  readonly votes: readonly string[];
  readonly rejections: readonly { readonly from: string; readonly reason?: string | undefined }[];
  readonly disconnectedAtMs?: number | undefined;
  readonly startedAtMs: number;
  readonly wonAtMs: number;
  readonly committedAtMs: number;
  readonly pauseMs?: number | undefined;
  readonly leaderless?: Period | undefined;
  readonly clockOffsetMs?: number | undefined;
  readonly incidents?: readonly Incident[];
  /** The write pause as measured by clients, or null if they hadn't started writing yet. */
  readonly writes?: (Period & { readonly lost: number }) | null;
};

/** A member's state, as reported by a node. */
export type MemberReport = {
  readonly id: string;
  readonly state: "ok" | "behind" | "silent" | "replaced" | "unknown";
  readonly lastContactMs?: number | undefined;
  readonly roundTripMs?: number | undefined;
  readonly matchIndex?: number | undefined;
};

/** One sample from `GET /v1/status/minute`. */
export type Sample = {
  readonly timeMs: number;
  readonly role: string;
  readonly term: number;
  readonly leaderId?: string | undefined;
  readonly commitIndex: number;
  readonly members: readonly MemberReport[];
};

/** The `GET /v1/status` fields that the dashboard uses. */
export type NodeStatus = Omit<Sample, "members"> & {
  readonly cluster: string;
  readonly name?: string;
  readonly clusterId: string | null;
  readonly id: string;
  readonly lastIndex: number;
  readonly lastApplied: number;
  readonly membership?: "joining" | "removed" | undefined;
  readonly leaderContactMs?: number | undefined;
  readonly electionTimeoutMs: readonly [min: number, max: number];
  readonly tolerates?: number | undefined;
  readonly diagnosis?: string | undefined;
  readonly diagnosisLines?: readonly DiagnosisLine[] | undefined;
  readonly conditions: readonly Condition[];
  readonly lastElection?: Election | undefined;
  readonly archive?: ArchiveProgress | undefined;
  readonly database?: { readonly sizeBytes: number; readonly activeNodeId?: string | undefined };
  readonly members: readonly (MemberReport & {
    readonly name?: string;
    readonly version?: string | undefined;
    readonly voter: boolean;
    readonly http: string | null;
  })[];
};

/** The `leader` field in the response to `GET /v1/status/leader`. */
export type LeaderView = {
  readonly id: string;
  readonly term: number;
  readonly commitIndex: number;
  readonly tolerates: number | undefined;
  readonly contactTimeoutMs: number;
  readonly members: readonly MemberReport[];
  readonly conditions: readonly Condition[];
};
