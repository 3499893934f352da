// Types for the parts of the raft/runs.qnt state that the comparison reads.

type Variant<Tag extends string, Value = unknown> = { readonly tag: Tag; readonly value: Value };

export type Configuration = {
  readonly voters: readonly string[];
  readonly outgoing: readonly string[];
  readonly learners: readonly string[];
  readonly incarnations: ReadonlyMap<string, number>;
};

export type Entry = {
  readonly term: number;
  readonly content:
    | Variant<"Empty">
    | Variant<"Command", number>
    | Variant<"Members", Configuration>;
};

type EntryId = { readonly index: number; readonly term: number };

export type Message = {
  readonly sender: string;
  readonly receiver: string;
  readonly term: number;
  readonly incarnation: number;
  readonly body:
    | Variant<"PreVoteRequest", EntryId>
    | Variant<"PreVoteResponse", { campaignTerm: number; granted: boolean }>
    | Variant<"VoteRequest", { last: EntryId; isTransfer: boolean }>
    | Variant<"VoteResponse", { granted: boolean; candidateDisk: number }>
    | Variant<"AppendRequest", { prev: EntryId; entries: Entry[]; commitIndex: number }>
    | Variant<"AppendAccepted", number>
    | Variant<"AppendRejected", number>
    | Variant<
        "HeartbeatRequest",
        { round: number; commitIndex: number; pause: number; matchIncarnation: number }
      >
    | Variant<"HeartbeatResponse", number>
    | Variant<"ReadRequest", number>
    | Variant<"ReadResponse", { request: number; index: number }>
    | Variant<"TimeoutNow">;
};

type Stored = {
  readonly term: number;
  readonly votedFor: string;
  readonly log: readonly Entry[];
};

export type Server = Stored & {
  readonly id: string;
  readonly disk: Stored;
  readonly writes: readonly unknown[];
  readonly role: Variant<"Follower" | "PreCandidate" | "Candidate" | "Leader">;
  readonly commitIndex: number;
  readonly peers: ReadonlyMap<
    string,
    { readonly matchIndex: number; readonly incarnation: number }
  >;
  readonly rounds: readonly number[];
  readonly promisedUntil: number;
  readonly timerAt: number;
};

export type Change =
  | Variant<"AddLearner", string>
  | Variant<"SetVoters", readonly string[]>
  | Variant<"Readmit", { id: string; incarnation: number }>;

export type Event =
  | Variant<"Receive" | "ReceiveCopy", Message>
  | Variant<"Propose" | "Heartbeat" | "Wait", number>
  | Variant<"Reconfigure", Change>
  | Variant<"HandOver", string>
  | Variant<"Permit", boolean>
  | Variant<"Read">
  | Variant<"Timeout" | "Campaign" | "Replicate" | "Disconnect" | "Persist" | "Restart" | "Wipe">;

export type Confirmed = { readonly read: number; readonly index: number };

export type State = {
  readonly story: number;
  readonly world: {
    readonly servers: ReadonlyMap<string, Server>;
    readonly sent: readonly Message[];
    readonly readCount: number;
    readonly confirmed: readonly Confirmed[];
    readonly now: number;
  };
  readonly report: {
    readonly event: readonly [server: string, event: Event];
    readonly goals: readonly string[];
  };
};
