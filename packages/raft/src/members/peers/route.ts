// Chooses which address to use for a peer.
//
// Any source of addresses can be out of date, so we stick with an address that works and only try
// the others while the peer isn't replying. This also stops a second process with the same node ID
// from taking the place of a member that's still running.

import { isBrokerAddress } from "@quorate/contracts/internal";

/**
 * Where an address can come from, in the order they're tried:
 *
 * - `found`: discovery through the `peers` option
 * - `announced`: the peer's own announcement
 * - `configured`: this node's options
 * - `logged`: the configuration in the log
 * - `reported`: another peer's announcement
 */
const sources = ["found", "announced", "configured", "logged", "reported"] as const;

export type AddressSource = (typeof sources)[number];

/**
 * How long to wait for a reply before trying the next address. The timeout doubles on each switch
 * to allow for slow links.
 */
const FIRST_TIMEOUT_MS = 2000;
const MAX_TIMEOUT_MS = 32_000;

/** Tracks a peer's known addresses and which one is in use. */
export class Route {
  /**
   * Undefined if no source has provided an address, in which case the transport falls back to its
   * own options.
   */
  #address: string | undefined;
  readonly #known = new Map<AddressSource, string | undefined>();
  /** The addresses we've tried without getting a reply. */
  readonly #tried = new Set<string | undefined>();
  #hasFailed = false;
  #hasReplied = false;
  #changedAtMs = Number.NEGATIVE_INFINITY;
  #timeoutMs = FIRST_TIMEOUT_MS;

  get address(): string | undefined {
    return this.#address;
  }

  /** True if the peer has replied at the current address and no connection has failed since. */
  get isConfirmed(): boolean {
    return this.#hasReplied && !this.#hasFailed;
  }

  /**
   * Records an address from one source. The current address only changes if no source lists it any
   * more.
   */
  learn(source: AddressSource, address: string | undefined): void {
    this.#known.set(source, address);
    const candidates = this.#candidates();
    if (candidates.some((candidate) => candidate === this.#address)) return;
    this.#hasReplied &&= this.#address === candidates[0];
    this.#address = candidates[0];
  }

  /** Switches to the address at which discovery has just found the peer. */
  onFound(address: string, nowMs: number): void {
    this.#known.set("found", address);
    if (address !== this.#address) this.#use(address, nowMs);
  }

  /**
   * Records a newly started process's address, and switches to it immediately if the current
   * address has failed. A broker's `process@host` address ends with its process, so it's replaced too.
   */
  onStarted(address: string | undefined, nowMs: number): void {
    if (address === undefined || address === this.#address) return;
    this.learn("announced", address);
    this.#tried.delete(address);
    this.#timeoutMs = FIRST_TIMEOUT_MS;
    if (this.#hasFailed || isBrokerAddress(this.#address)) this.#use(address, nowMs);
  }

  /** Records that the transport can't reach the current address. */
  onFailure(): void {
    this.#hasFailed = true;
  }

  onReply(): void {
    this.#hasReplied = true;
    this.#hasFailed = false;
    this.#tried.clear();
    this.#timeoutMs = FIRST_TIMEOUT_MS;
  }

  /** Switches to the next address if we've waited too long for a reply. */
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
