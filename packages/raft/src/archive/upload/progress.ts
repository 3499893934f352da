// The last index that is in the archive. Followers request it from their leader, and keep the later
// entries. Otherwise a failover while the archive is unreachable would leave a gap.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { decodeJson, encodeJson } from "../../loop/json.ts";
import type { PeerCalls } from "../../loop/peer-calls.ts";

type Reached = {
  /** The archive of the leader. During a change of the option, it differs from this node's. */
  readonly name: string;
  /** The leader's `archiveIntervalMs`, which may differ in the same way. */
  readonly intervalMs: number;
  /** The last index that can be restored, or 0. */
  readonly archivedIndex: number;
  /** `archivedIndex`, plus the idle entries after it (uploader.ts), which do not count as lag. */
  readonly settledIndex: number;
  /** The log is needed from this index on: the next leader compares this entry with the archive. */
  readonly neededIndex: number;
};

type Settings = Pick<Reached, "name" | "intervalMs">;

/** See `peer-calls.ts`. */
const CALL_TYPE = 0x81;

const { count, object, text } = schema;
const reachedSchema = object<Reached>({
  name: text,
  intervalMs: count,
  archivedIndex: count,
  settledIndex: count,
  neededIndex: count,
});

export class Progress {
  reached: Reached;
  leaderWithoutArchive: NodeId | undefined;
  readonly #settings: Settings;
  readonly #peers: PeerCalls;

  constructor(settings: Settings, peers: PeerCalls) {
    this.#settings = settings;
    this.#peers = peers;
    this.reached = { ...settings, archivedIndex: 0, settledIndex: 0, neededIndex: 0 };
    peers.handle(CALL_TYPE, () => encodeJson(this.reached));
  }

  onArchived(index: number): void {
    const indexes = { archivedIndex: index, settledIndex: index, neededIndex: index };
    this.reached = { ...this.#settings, ...indexes };
  }

  onIdleUpTo(settledIndex: number): void {
    this.reached = { ...this.reached, settledIndex };
  }

  /** Called when the uploads begin anew at a snapshot, so that the entries after it are kept. */
  onPeriodBegins(neededIndex: number): void {
    this.reached = { ...this.reached, neededIndex };
  }

  async askLeader(leaderId: NodeId): Promise<void> {
    const before = this.reached;
    const call = this.#peers.call(leaderId, Uint8Array.of(CALL_TYPE), {});
    const response = await call.catch(() => undefined);
    // This node may have become the leader meanwhile.
    if (response === undefined || this.reached !== before) return;
    // `decodeJson` has checked the value against the schema.
    const reached = decodeJson(response, reachedSchema) as Reached | undefined;
    this.leaderWithoutArchive = reached === undefined ? leaderId : undefined;
    // A leader that has just started has not listed the archive yet.
    if (reached !== undefined && reached.neededIndex > 0) this.reached = reached;
  }
}
