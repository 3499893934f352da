// Chooses which messages to draw, since showing them all would bury the one that matters.
import type { Message } from "@quorate/core";
import { LATENCY_MS } from "../../cluster/network.ts";
import { kindOf, type Packet } from "../../cluster/packet.ts";
import type { Moment } from "./moment.ts";

/** How long a lost message stays visible while the simulation is running. */
const LOSS_SHOWN_MS = 2 * LATENCY_MS;

export function shownPackets(moment: Moment): readonly Packet[] {
  const { packets, lost } = moment.cluster.network;
  const marked = lost.filter((packet) => isLossShown(packet, moment));
  const lastOfEachWay = new Map(relevant(marked, moment).map((packet) => [wayOf(packet), packet]));
  return [...relevant(packets, moment), ...lastOfEachWay.values()];
}

/**
 * While paused on a caption, we only show messages that the step dropped explicitly. Other losses
 * are already explained by a cut link or a stopped node in the diagram.
 */
function isLossShown(packet: Packet, { step, now }: Moment): boolean {
  if (step !== undefined) return step.do.includes(`drop ${wayOf(packet)}`);
  return now - (packet.lostAt ?? now) <= LOSS_SHOWN_MS;
}

function relevant(packets: readonly Packet[], moment: Moment): readonly Packet[] {
  const explained = packets.filter((packet) => {
    return isExplained(packet.message, moment) && !distracts(packet, moment);
  });
  return explained.filter(({ message }) => !isEscort(message, explained, moment));
}

function wayOf({ message }: Packet): string {
  return `${message.from} to ${message.to}`;
}

/** Returns false if the message involves a concept that hasn't been introduced yet. */
function isExplained(message: Message, { known, cluster }: Moment): boolean {
  const { type } = message;
  if (type.startsWith("preVote")) return known.includes("PreVote");
  if (type.startsWith("vote")) return known.includes("RequestVote");
  if (type.startsWith("heartbeat")) return known.includes("AppendEntries");
  if (known.includes("log")) return true;
  if (type === "appendRequest") return message.entries.some(({ kind }) => kind === "command");
  if (type !== "appendResponse") return true;
  const { disk } = cluster.node(message.from);
  return message.accepted && disk.entryAt(message.matchIndex)?.kind === "command";
}

/**
 * Returns true if a message would distract from the current caption, either because it hasn't left
 * its sender yet or because it's routine traffic that the step doesn't mention.
 */
function distracts({ message, sentAt }: Packet, { step, cluster }: Moment): boolean {
  if (step === undefined) return false;
  const kind = kindOf(message);
  const isNamed = [...step.until, ...step.expect].some((fact) => fact.includes(`sends ${kind} to`));
  const isRoutine = kind.startsWith("heartbeat") || kind === "acknowledgement" || isProbe(message);
  return sentAt === cluster.now || (isRoutine && !isNamed);
}

/**
 * Returns true if a message only adds clutter because entries are being sent on the same link. This
 * applies to probes, and to heartbeats in clusters of more than three nodes.
 */
function isEscort(message: Message, packets: readonly Packet[], { cluster }: Moment): boolean {
  const isCrowding = message.type === "heartbeatRequest" && cluster.nodes.length > 3;
  if (!isProbe(message) && !isCrowding) return false;
  return packets.some(({ message: other }) => {
    const hasEntries = other.type === "appendRequest" && other.entries.length > 0;
    return hasEntries && other.from === message.from && other.to === message.to;
  });
}

function isProbe(message: Message): boolean {
  return message.type === "appendRequest" && message.entries.length === 0;
}
