// Everything that the page shows, as plain data. All points in time are milliseconds since 1970.

/** The cluster at one moment. */
export type Picture = {
  readonly timeMs: number;
  readonly title: string;
  /** The node whose view this is. Absent in the demo, which reads all nodes. */
  readonly viewer?: string;
  /** Set if the viewer has no data, or is not a member. It then cannot describe a cluster. */
  readonly outsider?: "empty" | "joining" | "removed" | undefined;
  /** True if the viewer's copy of the data lacks more than the latest writes. */
  readonly isBehind?: boolean;
  /** The length of the viewer's log. Set while the viewer cannot know how much is committed. */
  readonly storedEntries?: number | undefined;
  /** True if the viewer would bootstrap a new cluster, but some initial voters do not respond. */
  readonly lacksInitialVoters?: boolean;
  /** The leader, if it has told the viewer about the other members. */
  readonly reporter?: string | undefined;
  readonly members: readonly Member[];
  /** The directions between nodes that have a fault. */
  readonly links: readonly Link[];
  /**
   * How many more voters may fail. Negative if there is no majority. Undefined if the viewer is a
   * follower without a report of its leader.
   */
  readonly tolerates: number | undefined;
  readonly pairTrouble?: PairTrouble | undefined;
  /** Why the leader rejects writes. */
  readonly rejection?: string | undefined;
  /** The conditions that neither the headline nor the ring shows. */
  readonly conditions: readonly Condition[];
  /** The nodes' own words on the conditions that the headline and the ring show. */
  readonly details?: readonly string[];
  /** Oldest first. */
  readonly elections: readonly Election[];
  readonly lanes: readonly Lane[];
  /** Acknowledged writes in the demo, committed entries on a node. */
  readonly total: number;
  readonly archive?: ArchiveProgress | undefined;
  /** The growth of `total` in each completed second. */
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

/** One node of the picture. */
export type Member = {
  readonly id: string;
  readonly role: Role;
  readonly term: number;
  readonly version?: string | undefined;
  readonly isLearner?: boolean;
  readonly trouble?: Trouble | undefined;
  /** The id of the member's leader. */
  readonly follows?: string | undefined;
  /** The number of committed entries that the member has not stored. */
  readonly missingEntries?: number | undefined;
  readonly roundTripMs?: number | undefined;
  /** The time since the member's last contact with the leader, and the longest election timeout. */
  readonly timer?: { readonly elapsedMs: number; readonly timeoutMs: number } | undefined;
  /** The address of the member's own cluster page. */
  readonly url?: string | undefined;
};

/** A member's trouble, as the end of the sentence "n1 is …". */
export type Trouble =
  | "unreachable"
  | "catching up"
  | "being rebuilt"
  | "in another cluster"
  | "down"
  | "paused"
  | "cut off"
  | "not responding";

/** Why two voters with a witness are not whole. The last two have no leader. */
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

/** One direction between two members, and its fault in a few words. */
export type Link = {
  readonly from: string;
  readonly to: string;
  readonly isCut: boolean;
  readonly label: string;
};

/** The roles of a member over time, oldest first. Each role lasts until the next change. */
export type Lane = {
  readonly id: string;
  readonly version?: string | undefined;
  readonly changes: readonly {
    readonly atMs: number;
    readonly role: Role;
    readonly term: number;
  }[];
};

/** A fault that the demo injected, or its repair. */
export type Incident = { readonly atMs: number; readonly text: string; readonly isFault: boolean };

/**
 * A button of the demo. It acts on its `target`, which is a member ("n1") or a link ("n1–n2").
 * Without a target, it acts on the whole cluster.
 */
export type Action = {
  readonly id: string;
  readonly label: string;
  readonly target?: string;
  readonly key?: string | undefined;
  /** Repairs are shown whichever target is selected. */
  readonly isRepair?: boolean;
};

/** The event `electionCompleted` of a node. The demo adds the last two fields. */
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
  /** The pause in the writes, as the clients measured it. Null if they had not begun to write. */
  readonly writes?: (Period & { readonly lost: number }) | null;
};

/** One member, as a node reports it. */
export type MemberReport = {
  readonly id: string;
  readonly state: "ok" | "behind" | "silent" | "replaced" | "unknown";
  readonly lastContactMs?: number | undefined;
  readonly roundTripMs?: number | undefined;
  readonly matchIndex?: number | undefined;
};

/** One sample of `GET /v1/status/minute`. */
export type Sample = {
  readonly timeMs: number;
  readonly role: string;
  readonly term: number;
  readonly leaderId?: string | undefined;
  readonly commitIndex: number;
  readonly members: readonly MemberReport[];
};

/** The fields of `GET /v1/status` that the page reads. */
export type NodeStatus = Omit<Sample, "members"> & {
  readonly cluster: string;
  readonly name?: string;
  readonly version?: string | undefined;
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

/** The field `leader` of `GET /v1/status/leader`. */
export type LeaderView = {
  readonly id: string;
  readonly term: number;
  readonly commitIndex: number;
  readonly tolerates: number | undefined;
  readonly contactTimeoutMs: number;
  readonly members: readonly MemberReport[];
  readonly conditions: readonly Condition[];
};
