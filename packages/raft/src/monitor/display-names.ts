// The names by which the page, logs, metrics and commands call nodes with random ids. They are for
// people only: no rule of the cluster depends on a name.

import { QuorateError } from "@quorate/contracts";
import { copyError, replaceIds } from "@quorate/contracts/internal";
import type { Configuration, NodeId } from "@quorate/core";
import { decodeAddress, type Label, labelIn } from "../members/peers/addresses.ts";

/** Events still mention a node for a while after its removal. */
const MAX_REMEMBERED = 512;
/** These errors quote the user's data. A name in its place would be a value that nobody sent. */
const QUOTING_CODES = new Set([
  "QUORATE_ARGUMENT_INVALID",
  "QUORATE_COMMAND_FAILED",
  "QUORATE_INPUT_INVALID",
  "QUORATE_KEY_REUSED",
  "QUORATE_SQL_REJECTED",
  "QUORATE_STATE_INVALID",
]);

/** The display names and the versions of the current and the recent members. */
export class DisplayNames {
  /** The label in the options of this node. The log has it only once the node is a member. */
  own: Label = {};
  ownId: NodeId | undefined;
  readonly #labels = new Map<NodeId, Label>();

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "DisplayNames";
  }

  /** Returns a name that no other member has. A node without a name is called by its id. */
  of(id: NodeId): string {
    const ownName = id === this.ownId ? this.own.name : undefined;
    return this.#labels.get(id)?.name ?? ownName ?? id;
  }

  versionOf(id: NodeId): string | undefined {
    return id === this.ownId ? this.own.version : this.#labels.get(id)?.version;
  }

  /** Returns a text with names in place of the random ids. */
  inText(text: string): string {
    return replaceIds(text, (id) => this.of(id));
  }

  /** Returns an error of Quorate with names in its message and its hint. Its details keep ids. */
  inError<Thrown>(error: Thrown): Thrown | QuorateError {
    if (!(error instanceof QuorateError) || !error.code.startsWith("QUORATE_")) return error;
    if (QUOTING_CODES.has(error.code)) return error;
    const message = this.inText(error.message);
    if (message === error.message) return error;
    return copyError(error, { message, hint: this.inText(error.hint) });
  }

  /** Returns the fields with which each line of a log names this node. */
  logFields(): Readonly<Record<"node" | "nodeId" | "version", string | undefined>> {
    const { ownId: nodeId, own } = this;
    return {
      node: nodeId === undefined ? own.name : this.of(nodeId),
      nodeId,
      version: own.version,
    };
  }

  /** Gives each member the first of its possible names that fits no other member. */
  follow({ records = [] }: Configuration): void {
    const allNames = records.flatMap(({ id, address }) => possibleNames(id, address));
    const isUnique = (name: string) => allNames.indexOf(name) === allNames.lastIndexOf(name);
    for (const { id, address } of records) {
      // The first configuration of a node that runs alone has no address, and would hide its name.
      if (address === undefined) continue;
      const name = possibleNames(id, address).find(isUnique) ?? id;
      // A map keeps the order of insertion, so the current members come last.
      this.#labels.delete(id);
      this.#labels.set(id, { name, version: labelIn(address).version });
    }
    for (const id of [...this.#labels.keys()].slice(0, -MAX_REMEMBERED)) this.#labels.delete(id);
  }
}

/**
 * Returns the names that a member could have, the most readable first. They keep its own name
 * visible, because after the loss of a volume it shares that name with its predecessor for a while.
 */
function possibleNames(id: NodeId, address = ""): readonly string[] {
  const { name } = labelIn(address);
  if (name === undefined) return [id];
  const { peer, http } = decodeAddress(address) ?? {};
  // Over a broker, a node has no port for its peers.
  const port = portSuffixOf(peer) || portSuffixOf(http);
  return [...new Set([name, name + port, `${name}-${id.slice(0, 4)}`, id])];
}

/** Returns the end of an address or a URL, such as `:7100`, or an empty string. */
function portSuffixOf(address = ""): string {
  return /:\d{1,5}$/.exec(address)?.[0] ?? "";
}
