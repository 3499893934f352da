// Discovers a cluster's nodes through the broker. A node publishes a request on the cluster's
// discovery subject, and every running node replies with an announcement, so nothing has to be
// stored in the broker.

import { randomBytes } from "node:crypto";
import { hostname } from "node:os";
import {
  type Discovery,
  type FoundNode,
  type Incident,
  QuorateError,
  type TransportIdentity,
} from "@quorate/contracts";
import { printable } from "@quorate/contracts/adapter-kit";
import { type Announcement, areOfOneApplication, decodeAnnouncement } from "./announcement.ts";
import { type BrokerLink, within } from "./broker-link.ts";
import { encodeJson } from "./json.ts";
import { ownProcess } from "./own-process.ts";
import type { Subjects } from "./subjects.ts";
import { UnnamedGroups } from "./unnamed-groups.ts";

type Running = {
  readonly identity: TransportIdentity;
  readonly link: BrokerLink;
  readonly subjects: Subjects;
  /** The node's working directory. Only set if `subjectPrefix` isn't configured. */
  readonly directory: string | undefined;
  readonly onIncident: (incident: Incident) => void;
};

/** An `identify` call that's waiting for a response. */
type Probe = { readonly address: string; readonly onFound: (found: Announcement) => void };

/**
 * How long `resolve` waits for responses. Any that arrive late are included in the next call's
 * result.
 */
const COLLECT_MS = 250;
/** How long `identify` waits for a response. */
const PROBE_MS = 750;
const BROKER_TIMEOUT_MS = 2000;
/**
 * Limits how many addresses we remember, since other clients of the broker could announce any
 * number of them.
 */
const MAX_ADDRESSES = 1024;

export class BrokerDiscovery implements Discovery {
  /**
   * True once we've heard from a node on another host. This can happen even with a broker on
   * loopback, because it may relay messages to other brokers.
   */
  hasFoundOtherMachine = false;
  /** The addresses that have responded since the last `resolve` finished. */
  readonly #responded = new Set<string>();
  /** A node from a different application that has responded since the last `resolve` finished. */
  #foreign: Announcement | undefined;
  readonly #probes = new Set<Probe>();
  /** Callbacks that `close` uses to interrupt pending waits. */
  readonly #waits = new Set<() => void>();
  readonly #unnamedGroups = new UnnamedGroups();
  #running: Running | undefined;
  #rejections = 0;
  #own: Announcement | undefined;
  #resolving: Promise<readonly string[]> | undefined;

  start(running: Running): void {
    this.#running = running;
  }

  close(): void {
    this.#running = undefined;
    for (const endWait of this.#waits) endWait();
  }

  resolve(): Promise<readonly string[]> {
    this.#resolving ??= this.#collect().finally(() => {
      this.#resolving = undefined;
    });
    return this.#resolving;
  }

  async identify(address: string): Promise<FoundNode> {
    const own = this.#ownAnnouncement(this.#connected());
    const found = address === own.address ? own : await this.#probe(address);
    if (found === undefined) {
      const message = `node at ${printable(address)} didn't respond through the broker`;
      throw new QuorateError({ code: "QUORATE_PEER_UNREACHABLE", message });
    }
    const hasSameStore = found.nodeId === own.nodeId && found.incarnation === own.incarnation;
    return { nodeId: found.nodeId, ownAddress: own.address, isCopy: hasSameStore && found !== own };
  }

  /** Handles a discovery request or response. Returns false if the payload is malformed. */
  receive(subject: string, data: Uint8Array): boolean {
    const sender = decodeAnnouncement(data);
    const running = this.#running;
    if (sender === undefined) return false;
    if (running === undefined || !running.link.isUp) return true;
    const own = this.#ownAnnouncement(running);
    this.hasFoundOtherMachine ||= sender.machine !== own.machine;
    if (areOfOneApplication(sender, own)) this.#unnamedGroups.onAnnouncement(sender, own, running);
    if (running.link.hasFailed) return true;
    if (subject === running.subjects.discoveryRequests) this.#onRequest(sender, running);
    else if (areOfOneApplication(sender, own)) this.#onResponse(sender);
    else this.#foreign = sender;
    return true;
  }

  /** Called when the broker denies permission to publish a discovery request or response. */
  onPublishRejected(): void {
    this.#rejections += 1;
  }

  #onRequest({ nodeId, wanted }: Announcement, running: Running): void {
    const own = this.#ownAnnouncement(running);
    if (wanted !== undefined && wanted !== own.address) return;
    const subject = running.subjects.discoveryResponses(nodeId);
    if (subject !== undefined) running.link.publish(subject, encodeJson(own));
  }

  #onResponse(sender: Announcement): void {
    if (this.#responded.size < MAX_ADDRESSES) this.#responded.add(sender.address);
    for (const { address, onFound } of this.#probes) {
      if (address === sender.address) onFound(sender);
    }
  }

  async #collect(): Promise<readonly string[]> {
    await this.#request({ wanted: undefined, waitMs: COLLECT_MS });
    const own = this.#ownAnnouncement(this.#connected());
    const addresses = [...this.#responded.add(own.address)];
    const foreign = this.#foreign;
    this.#responded.clear();
    this.#foreign = undefined;
    // The unrecognized node could be one of ours that was started on another host or in another
    // directory. Fail rather than ignore it, or each node would bootstrap its own cluster.
    if (foreign !== undefined && own.directory !== undefined) throw sharedSubjects(foreign);
    return addresses;
  }

  async #probe(address: string): Promise<Announcement | undefined> {
    const { promise: response, resolve: onFound } = Promise.withResolvers<Announcement>();
    const probe = { address, onFound };
    this.#probes.add(probe);
    try {
      return await Promise.race([response, this.#request({ wanted: address, waitMs: PROBE_MS })]);
    } finally {
      this.#probes.delete(probe);
    }
  }

  /** Publishes a discovery request and waits `waitMs` for responses to arrive. */
  async #request({
    wanted,
    waitMs,
  }: {
    wanted: string | undefined;
    waitMs: number;
  }): Promise<undefined> {
    const running = this.#connected();
    const request = encodeJson({ ...this.#ownAnnouncement(running), wanted });
    const rejectionsBefore = this.#rejections;
    running.link.publish(running.subjects.discoveryRequests, request);
    await this.#confirm();
    await this.#wait(waitMs);
    // Make another round trip to pick up responses that were delayed by a stall in this process or
    // the broker. If we missed them, we could wrongly conclude that no cluster exists.
    await this.#confirm();
    if (this.#rejections > rejectionsBefore) {
      const subjects = running.subjects.all;
      throw lookupFailed(`the broker doesn't allow this user to publish to "${subjects}"`);
    }
  }

  /** Waits for a round trip to the broker, and throws if it fails or times out. */
  async #confirm(): Promise<void> {
    const { link } = this.#connected();
    const confirming = link.confirm().then(
      () => true,
      () => false,
    );
    const isConfirmed = await this.#wait(BROKER_TIMEOUT_MS, confirming);
    if (isConfirmed !== true) throw lookupFailed("the broker isn't responding");
  }

  /**
   * Waits until `result` resolves or `ms` elapses. Calling `close` ends the wait early so that no
   * timer is left running.
   */
  async #wait(ms: number, result?: Promise<boolean>): Promise<boolean | undefined> {
    this.#connected();
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const endWait = (): void => resolve(false);
    this.#waits.add(endWait);
    void result?.then(resolve);
    return within(promise, ms).finally(() => this.#waits.delete(endWait));
  }

  /**
   * Throws if we aren't connected to the broker. Discovery has to fail in that case, because an
   * empty result would be taken to mean that no other nodes are running.
   */
  #connected(): Running {
    if (this.#running === undefined) {
      const message = "discovery is only available while the transport is running";
      throw new QuorateError({ code: "QUORATE_CLOSED", message });
    }
    const { link } = this.#running;
    if (!link.isUp) throw lookupFailed(`not connected to ${link.broker}`);
    return this.#running;
  }

  #ownAnnouncement({ identity, link, directory }: Running): Announcement {
    this.#own ??= {
      nodeId: identity.nodeId,
      incarnation: identity.incarnation,
      address: `${randomBytes(6).toString("hex")}@${link.ownHost ?? hostname()}`,
      machine: hostname(),
      process: ownProcess(),
      directory,
    };
    return this.#own;
  }
}

/**
 * The fix is part of the message instead of a separate hint, because nodes only report the message
 * when a lookup fails.
 */
function sharedSubjects({ machine, directory }: Announcement): QuorateError {
  const place = directory === undefined ? machine : `${machine}:${directory}`;
  const message =
    "set a unique NATS `subjectPrefix` for each application; another application may be using " +
    `the default subjects from "${printable(place)}"`;
  return new QuorateError({ code: "QUORATE_LOOKUP_FAILED", message });
}

function lookupFailed(message: string): QuorateError {
  const hint = "check that the broker is running, and that its address and permissions are correct";
  return new QuorateError({ code: "QUORATE_LOOKUP_FAILED", message, hint });
}
