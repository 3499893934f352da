// Resolves hostnames and SRV records while avoiding `dns.lookup`, which blocks a libuv worker
// thread until the DNS server responds. The Raft log uses the same thread pool for fsync, so slow
// DNS could otherwise stall writes.

import dns, { type LookupAddress } from "node:dns";
import { isIP, type LookupFunction } from "node:net";
import { callbackify } from "node:util";
import { codeOf, QuorateError } from "@quorate/contracts";
import { formatHostPort, parseHostPort, printable } from "@quorate/contracts/adapter-kit";
import { type DialTarget, type TcpAddress } from "./address.ts";
import { codes } from "./handshake.ts";
import type { Settings } from "./options.ts";
import { addressesInHosts, candidatesOf, readSystemNames } from "./system-names.ts";
import type { SystemNames } from "./system-names.ts";

/** The state of a single lookup, which may involve several DNS queries. */
type Lookup = {
  readonly resolver: InstanceType<typeof dns.promises.Resolver>;
  readonly system: SystemNames;
  /** Set when the lookup times out or `close` is called, to stop any more queries from starting. */
  isCancelled: boolean;
};

/**
 * Error codes meaning that the DNS server answered, but the name has no records of the requested
 * type.
 */
const absenceCodes: ReadonlySet<string | undefined> = new Set(["ENOTFOUND", "ENODATA"]);

export class Names {
  readonly #settings: Pick<Settings, "dnsServers" | "clock" | "timeouts">;
  readonly #readSystem: () => Promise<SystemNames>;
  readonly #lookups = new Set<Lookup>();
  /**
   * In-flight lookups for outbound connections, keyed by host so that all lanes to a peer share one
   * lookup.
   */
  readonly #dialLookups = new Map<string, Promise<readonly LookupAddress[]>>();
  #isClosed = false;

  constructor(
    settings: Pick<Settings, "dnsServers" | "clock" | "timeouts">,
    readSystem: () => Promise<SystemNames> = readSystemNames,
  ) {
    this.#settings = settings;
    this.#readSystem = readSystem;
  }

  /**
   * Implements `Discovery.resolve`. The addresses are sorted to give a stable result, since DNS
   * servers shuffle their records.
   */
  async resolve(name: string): Promise<readonly string[]> {
    const address = parseHostPort(name);
    if (address === undefined && !/^_[^\s:]+$/.test(name)) throw notAName(name);
    if (address !== undefined && isIP(address.host) !== 0) return [formatHostPort(address)];
    const found = await this.#run(name, (lookup) =>
      address === undefined ? findService(name, lookup) : findHost(address, lookup),
    );
    return [...new Set(found.map(formatHostPort))].toSorted();
  }

  /** Returns socket options for connecting to an address using this resolver. */
  target({ host, port }: TcpAddress): DialTarget {
    const find = callbackify(() => this.#findForDial({ host, port }));
    const lookup: LookupFunction = (_host, { all }, done) => {
      find((error, found) => {
        if (error !== null) done(error, []);
        else if (all === true) done(null, [...found]);
        else done(null, found[0]?.address ?? "", found[0]?.family);
      });
    };
    return { host, port, lookup };
  }

  /** Cancels in-flight lookups so that they don't keep the process alive. */
  close(): void {
    this.#isClosed = true;
    for (const lookup of this.#lookups) cancel(lookup);
  }

  #findForDial(address: TcpAddress): Promise<readonly LookupAddress[]> {
    const { host } = address;
    const running = this.#dialLookups.get(host);
    if (running !== undefined) return running;
    const started = this.#findOrAskSystem(address).finally(() => this.#dialLookups.delete(host));
    this.#dialLookups.set(host, started);
    return started;
  }

  /**
   * Tries DNS first and then falls back to the system resolver, which also handles mDNS and some
   * VPN hostnames. We don't fall back after a DNS timeout, because the system resolver would hang
   * too and tie up a worker thread.
   */
  async #findOrAskSystem(address: TcpAddress): Promise<readonly LookupAddress[]> {
    const mayAskSystem = this.#settings.dnsServers === undefined;
    const found = await this.#run(address.host, (lookup) =>
      findHost(address, lookup).catch((error: unknown) => {
        if (mayAskSystem && !isSilence(error)) return [];
        throw error;
      }),
    );
    if (found.length > 0) return found.map(({ host }) => ({ address: host, family: isIP(host) }));
    if (mayAskSystem) return dns.promises.lookup(address.host, { all: true });
    throw Object.assign(new Error(`no addresses found for host "${address.host}"`), {
      code: "ENOTFOUND",
    });
  }

  async #run<Found>(name: string, find: (lookup: Lookup) => Promise<Found>): Promise<Found> {
    const { clock, timeouts, dnsServers = dns.promises.getServers() } = this.#settings;
    const system = await this.#readSystem();
    // Create a new resolver for each lookup, so that we never get cached answers and cancelling one
    // lookup doesn't affect the others.
    const resolver = new dns.promises.Resolver({ timeout: 1000, tries: 2 });
    const lookup: Lookup = { resolver, system, isCancelled: this.#isClosed };
    const cancelTimer = clock.schedule(clock.now() + timeouts.handshakeMs, () => cancel(lookup));
    this.#lookups.add(lookup);
    try {
      if (String(resolver.getServers()) !== String(dnsServers)) resolver.setServers(dnsServers);
      return await find(lookup);
    } catch (cause) {
      throw lookupFailed(name, cause);
    } finally {
      cancelTimer();
      cancel(lookup);
      this.#lookups.delete(lookup);
    }
  }
}

async function findHost({ host, port }: TcpAddress, lookup: Lookup): Promise<TcpAddress[]> {
  const listed = host === "localhost" ? ["127.0.0.1"] : addressesInHosts(host, lookup.system);
  const found = listed.length > 0 ? listed : await search(host, lookup, queryAddresses);
  return found.map((address) => ({ host: address, port }));
}

async function findService(name: string, lookup: Lookup): Promise<TcpAddress[]> {
  const records = await search(name, lookup, (candidate) =>
    query(lookup, () => lookup.resolver.resolveSrv(candidate)),
  );
  // An SRV target of "." means the service isn't available (RFC 2782). Node.js reports that target
  // as an empty string.
  const targets = records.filter((record) => record.name !== "" && record.name !== ".");
  const found = targets.map(async ({ name: target, port }) => {
    const isListed = target === "localhost" || addressesInHosts(target, lookup.system).length > 0;
    // SRV targets are fully qualified, so add a trailing dot to skip the search domains.
    return findHost({ host: isListed ? target : `${target}.`, port }, lookup);
  });
  return (await Promise.all(found)).flat();
}

/** Tries the name with each search domain in turn and returns the first records found. */
async function search<Found>(
  name: string,
  lookup: Lookup,
  ask: (candidate: string, lookup: Lookup) => Promise<readonly Found[]>,
): Promise<readonly Found[]> {
  const failures: unknown[] = [];
  for (const candidate of candidatesOf(name, lookup.system)) {
    try {
      const records = await ask(candidate, lookup);
      if (records.length > 0) return records;
    } catch (error) {
      // Keep going, so that one broken search domain doesn't hide the records in a later one. This
      // matters in Kubernetes, where pods inherit their host's search domains.
      failures.push(error);
    }
  }
  if (failures.length > 0) throw failures[0];
  return [];
}

async function queryAddresses(name: string, lookup: Lookup): Promise<readonly string[]> {
  const families = await Promise.all([
    query(lookup, () => lookup.resolver.resolve4(name)),
    query(lookup, () => lookup.resolver.resolve6(name)),
  ]);
  return families.flat();
}

/**
 * Runs a DNS query. A missing name counts as an empty result, but any other failure is thrown,
 * because a partial answer could hide nodes from a cluster that's bootstrapping.
 */
async function query<Found>(lookup: Lookup, ask: () => Promise<Found[]>): Promise<Found[]> {
  if (lookup.isCancelled) throw Object.assign(new Error("cancelled"), { code: "ECANCELLED" });
  try {
    return await ask();
  } catch (error) {
    if (absenceCodes.has(codeOf(error))) return [];
    throw error;
  }
}

function cancel(lookup: Lookup): void {
  lookup.isCancelled = true;
  lookup.resolver.cancel();
}

function isSilence(error: unknown): boolean {
  return codeOf(error) === "ECANCELLED" || codeOf(error) === "ETIMEOUT";
}

function lookupFailed(name: string, cause: unknown): QuorateError {
  const reason = isSilence(cause) ? "no response from any DNS server" : codeOf(cause);
  const message = `DNS lookup for "${printable(name)}" failed: ${reason}`;
  return new QuorateError({ code: codes.lookupFailed, message, cause });
}

function notAName(name: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `"${printable(name)}" isn't a host:port address or an SRV record name`,
    hint: 'Use a value such as "app.internal:7100", "[fd00::1]:7100" or "_raft._tcp.app.internal".',
  });
}
