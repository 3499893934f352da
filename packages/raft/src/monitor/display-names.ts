// Provides display names for nodes with random IDs, for use in the dashboard, logs, metrics and
// CLI. They're only there for people to read; the cluster's behaviour never depends on a name.

import { QuorateError } from "@quorate/contracts";
import { copyError, replaceIds } from "@quorate/contracts/internal";
import type { Configuration, NodeId } from "@quorate/core";
import { decodeAddress, type Label, labelIn } from "../members/peers/addresses.ts";

/** Names are kept after a node is removed, because events can still mention it for a while. */
const MAX_REMEMBERED = 512;
/**
 * These errors quote user data, so replacing IDs with names in them would show a value that the
 * user never sent.
 */
const QUOTING_CODES = new Set([
  "QUORATE_ARGUMENT_INVALID",
  "QUORATE_COMMAND_FAILED",
  "QUORATE_INPUT_INVALID",
  "QUORATE_KEY_REUSED",
  "QUORATE_SQL_REJECTED",
  "QUORATE_STATE_INVALID",
]);

/** Tracks the display names and versions of current and recently removed members. */
export class DisplayNames {
  /**
   * The label from this node's options, which doesn't appear in the log until the node is a member.
   */
  own: Label = {};
  ownId: NodeId | undefined;
  /** Returns the label that a peer last sent to this node directly, if it has sent one. */
  announcedBy: ((id: NodeId) => Label | undefined) | undefined;
  readonly #labels = new Map<NodeId, Label>();

  /**
   * Stops Vue from wrapping this object in a proxy, which would break access to its private fields.
   */
  get [Symbol.toStringTag](): string {
    return "DisplayNames";
  }

  /**
   * Returns a node's display name, which is unique among the members. Falls back to the ID if the
   * node doesn't have a name.
   */
  of(id: NodeId): string {
    const ownName = id === this.ownId ? this.own.name : undefined;
    return this.#labels.get(id)?.name ?? ownName ?? id;
  }

  /** Returns the application version that a node last reported. */
  versionOf(id: NodeId): string | undefined {
    if (id === this.ownId) return this.own.version;
    // Prefer the announcement, because after a rollback the log still has the newer version until
    // the leader updates it. The log doesn't have the versions of named members at all.
    const label = this.announcedBy?.(id) ?? this.#labels.get(id);
    return label?.version;
  }

  /** Replaces the random node IDs in a string with display names. */
  inText(text: string): string {
    return replaceIds(text, (id) => this.of(id));
  }

  /**
   * Replaces node IDs with display names in a Quorate error's message and hint. The error's
   * `details` keep the IDs.
   */
  inError<Thrown>(error: Thrown): Thrown | QuorateError {
    if (!(error instanceof QuorateError) || !error.code.startsWith("QUORATE_")) return error;
    if (QUOTING_CODES.has(error.code)) return error;
    const message = this.inText(error.message);
    if (message === error.message) return error;
    return copyError(error, { message, hint: this.inText(error.hint) });
  }

  /** Returns the fields that identify this node on every log line. */
  logFields(): Readonly<Record<"node" | "nodeId" | "version", string | undefined>> {
    const { ownId: nodeId, own } = this;
    return {
      node: nodeId === undefined ? own.name : this.of(nodeId),
      nodeId,
      version: own.version,
    };
  }

  /** Gives each member the first of its candidate names that no other member could have. */
  follow({ records = [] }: Configuration): void {
    const allNames = records.flatMap(({ id, address }) => possibleNames(id, address));
    const isUnique = (name: string) => allNames.indexOf(name) === allNames.lastIndexOf(name);
    for (const { id, address } of records) {
      // A standalone node's first configuration has no address, and recording a label from it would
      // hide the node's own name.
      if (address === undefined) continue;
      const name = possibleNames(id, address).find(isUnique) ?? id;
      // Maps preserve insertion order, so reinserting moves current members to the end, where they
      // won't be evicted.
      this.#labels.delete(id);
      this.#labels.set(id, { name, version: labelIn(address).version });
    }
    for (const id of [...this.#labels.keys()].slice(0, -MAX_REMEMBERED)) this.#labels.delete(id);
  }
}

/**
 * Returns a member's candidate names, most readable first. They're built from its configured name
 * so that it stays recognizable when, after losing a volume, it briefly shares that name with its
 * predecessor.
 */
function possibleNames(id: NodeId, address = ""): readonly string[] {
  const { name } = labelIn(address);
  if (name === undefined) return [id];
  const { peer, http } = decodeAddress(address) ?? {};
  // A node that uses a broker doesn't have a peer port, so fall back to its HTTP port.
  const port = portSuffixOf(peer) || portSuffixOf(http);
  return [...new Set([name, name + port, `${name}-${id.slice(0, 4)}`, id])];
}

/**
 * Returns the port suffix of an address or URL, such as `:7100`, or an empty string if it doesn't
 * have one.
 */
function portSuffixOf(address = ""): string {
  return /:\d{1,5}$/.exec(address)?.[0] ?? "";
}
