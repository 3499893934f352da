// Tracks the last archived index. Followers poll the leader for it and keep all later entries,
// because otherwise a failover during an archive outage would leave a gap in the archive.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { decodeJson, encodeJson } from "../../messaging/json.ts";
import type { PeerCalls } from "../../messaging/peer-calls.ts";

type Reached = {
  /**
   * The name of the leader's archive. It can differ from this node's while a config change is being
   * rolled out.
   */
  readonly name: string;
  /** The leader's `archiveIntervalMs`, which can also differ from this node's. */
  readonly intervalMs: number;
  /** The ID of the key that the leader encrypts with, or undefined if it doesn't encrypt. */
  readonly keyId?: string | undefined;
  /** The branch that the leader uploads to, once it has chosen one. */
  readonly branchId?: string | undefined;
  /** The last restorable index, or 0 if there is none. */
  readonly archivedIndex: number;
  /**
   * `archivedIndex`, advanced past any idle entries that follow it, since those don't count as lag.
   * See uploader.ts.
   */
  readonly settledIndex: number;
  /**
   * The first index that must stay in the log, so that the next leader can compare that entry with
   * the archive.
   */
  readonly neededIndex: number;
};

type Settings = Pick<Reached, "name" | "intervalMs" | "keyId">;

/** See `peer-calls.ts`. */
const CALL_TYPE = 0x81;
/** An optional second byte, which asks the leader to upload early because a caller is waiting. */
const AWAITED = 1;

const { count, object, optional, text } = schema;
const reachedSchema = object<Reached>({
  name: text,
  intervalMs: count,
  keyId: optional(text),
  branchId: optional(text),
  archivedIndex: count,
  settledIndex: count,
  neededIndex: count,
});

export class Progress {
  reached: Reached;
  leaderWithoutArchive: NodeId | undefined;
  /** Called whenever `reached.settledIndex` may have advanced. */
  onChange = (): void => {};
  /** Called when a follower says that one of its callers is waiting for the archive. */
  onAwaited = (): void => {};
  readonly #settings: Settings;
  readonly #peers: PeerCalls;

  constructor(settings: Settings, peers: PeerCalls) {
    this.#settings = settings;
    this.#peers = peers;
    this.reached = { ...settings, archivedIndex: 0, settledIndex: 0, neededIndex: 0 };
    peers.handle(CALL_TYPE, (request) => {
      if (request[1] === AWAITED) this.onAwaited();
      return encodeJson(this.reached);
    });
  }

  /** The branch of this node's archive that the most recent leader used, if that's known. */
  get branchId(): string | undefined {
    return this.reached.name === this.#settings.name ? this.reached.branchId : undefined;
  }

  onArchived(index: number, branchId: string): void {
    const indexes = { archivedIndex: index, settledIndex: index, neededIndex: index };
    this.reached = { ...this.#settings, ...indexes, branchId };
    this.onChange();
  }

  onIdleUpTo(settledIndex: number): void {
    this.reached = { ...this.reached, settledIndex };
    this.onChange();
  }

  /**
   * Called when uploads restart from a snapshot, so that the entries after the snapshot aren't
   * compacted.
   */
  onPeriodBegins(neededIndex: number): void {
    this.reached = { ...this.reached, neededIndex };
  }

  async askLeader(leaderId: NodeId, { isAwaited }: { readonly isAwaited: boolean }): Promise<void> {
    const before = this.reached;
    const request = isAwaited ? Uint8Array.of(CALL_TYPE, AWAITED) : Uint8Array.of(CALL_TYPE);
    const call = this.#peers.call(leaderId, request, {});
    const response = await call.catch(() => undefined);
    // Discard the response if progress changed while we were waiting, since this node may have
    // become the leader.
    if (response === undefined || this.reached !== before) return;
    // The cast is safe because `decodeJson` validated the value against the schema.
    const reached = decodeJson(response, reachedSchema) as Reached | undefined;
    this.leaderWithoutArchive = reached === undefined ? leaderId : undefined;
    // Ignore a leader that has only just started and hasn't listed the archive yet.
    if (reached !== undefined && reached.neededIndex > 0) this.reached = reached;
    this.onChange();
  }
}
