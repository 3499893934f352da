// Chooses the address of one peer.
//
// Every source of an address can be outdated. So a node keeps the address that works, and tries the
// others only while the peer does not reply. A second process with the same node id therefore
// cannot take the place of a member that is still running.

/**
 * The sources of an address, in the order in which they are tried:
 *
 * - `found`: the discovery of `peers`
 * - `announced`: the peer's own announcement
 * - `configured`: the options of this node
 * - `logged`: the configuration in the log
 * - `reported`: the announcement of another peer
 */
const sources = ["found", "announced", "configured", "logged", "reported"] as const;

export type AddressSource = (typeof sources)[number];

/** How long to wait for a reply at one address. For slow links, it doubles with each change. */
const FIRST_TIMEOUT_MS = 2000;
const MAX_TIMEOUT_MS = 32_000;

/** The known addresses of one peer, and the address in use. */
export class Route {
  /** Undefined if no source has an address. The transport then uses its own options. */
  #address: string | undefined;
  readonly #known = new Map<AddressSource, string | undefined>();
  /** The addresses at which the peer has not replied. */
  readonly #tried = new Set<string | undefined>();
  #hasFailed = false;
  #hasReplied = false;
  #changedAtMs = Number.NEGATIVE_INFINITY;
  #timeoutMs = FIRST_TIMEOUT_MS;

  get address(): string | undefined {
    return this.#address;
  }

  /** True if the peer has replied at the address in use, and no connection has failed since. */
  get isConfirmed(): boolean {
    return this.#hasReplied && !this.#hasFailed;
  }

  /** Records the address from a source. The address in use changes only if no source has it now. */
  learn(source: AddressSource, address: string | undefined): void {
    this.#known.set(source, address);
    const candidates = this.#candidates();
    if (candidates.some((candidate) => candidate === this.#address)) return;
    this.#hasReplied &&= this.#address === candidates[0];
    this.#address = candidates[0];
  }

  /** Changes to an address at which the discovery has just found the peer. */
  onFound(address: string, nowMs: number): void {
    this.#known.set("found", address);
    if (address !== this.#address) this.#use(address, nowMs);
  }

  /** Records the address of a newly started process. It replaces a failed address at once. */
  onStarted(address: string | undefined, nowMs: number): void {
    if (address === undefined || address === this.#address) return;
    this.learn("announced", address);
    this.#tried.delete(address);
    this.#timeoutMs = FIRST_TIMEOUT_MS;
    if (this.#hasFailed) this.#use(address, nowMs);
  }

  /** Records that the transport cannot reach the address in use. */
  onFailure(): void {
    this.#hasFailed = true;
  }

  onReply(): void {
    this.#hasReplied = true;
    this.#hasFailed = false;
    this.#tried.clear();
    this.#timeoutMs = FIRST_TIMEOUT_MS;
  }

  /** Changes to the next address if a reply has been missing for too long. */
  onSilence(silentSinceMs: number, nowMs: number): void {
    if (nowMs - Math.max(silentSinceMs, this.#changedAtMs) < this.#timeoutMs) return;
    const others = this.#candidates().filter((candidate) => candidate !== this.#address);
    if (others.every((other) => this.#tried.has(other))) this.#tried.clear();
    const next = others.find((other) => !this.#tried.has(other));
    if (next === undefined) return;
    this.#timeoutMs = Math.min(2 * this.#timeoutMs, MAX_TIMEOUT_MS);
    this.#use(next, nowMs);
  }

  #use(address: string, nowMs: number): void {
    this.#tried.add(this.#address);
    this.#address = address;
    this.#hasReplied = false;
    this.#hasFailed = false;
    this.#changedAtMs = nowMs;
  }

  #candidates(): readonly string[] {
    return sources.flatMap((source) => this.#known.get(source) ?? []);
  }
}
