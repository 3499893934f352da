// Computes the diagram's arrows for client requests, responses and messages between nodes.
import { LATENCY_MS } from "../../cluster/network.ts";
import { kindOf, type Packet } from "../../cluster/packet.ts";
import { between, boxOfClient, lane, placeOf, type Point } from "./geometry.ts";
import type { Moment } from "./moment.ts";
import { shownPackets } from "./shown-packets.ts";
import { describeRequest, describeResult, detailsOf, titleOf } from "./words.ts";

/**
 * Arrow colours in priority order. Earlier ones get the best label positions when space is tight.
 */
const tones = ["ink", "bad", "vote", "data", "good"] as const;

/** SVG paths for the tip of a right-pointing arrow, centred on the origin. */
const POINT = "M5 0-7 5-4 0-7-5z";
const CROSS = "M-6-4-4-6 0-2 4-6 6-4 2 0 6 4 4 6 0 2-4 6-6 4-2 0z";

/** Draw dropped messages travelling for at least this long, so that their direction is visible. */
const MIN_FLIGHT_MS = LATENCY_MS / 3;

export interface Arrow {
  readonly key: string;
  readonly tone: (typeof tones)[number];
  /** The lines of text in the arrow's label. */
  readonly lines: readonly string[];
  readonly tail: Point;
  readonly head: Point;
  readonly degrees: number;
  readonly isLost?: boolean;
  /** The midpoint of the full path from sender to receiver. */
  readonly middle: Point;
  /**
   * The preferred label position. It doesn't move with the arrow, so it's easy to read and click.
   */
  readonly beside: Point;
  /** Undefined for arrows between the client and a node. */
  readonly packet?: Packet;
}

export function arrowsOf(moment: Moment): readonly Arrow[] {
  const messages = shownPackets(moment)
    .map((packet) => arrowOfPacket(packet, moment))
    .toSorted((a, b) => tones.indexOf(a.tone) - tones.indexOf(b.tone));
  return [...arrowsOfCall(moment), ...messages];
}

/**
 * Returns the SVG attributes for an arrow's tip. The cross that marks a lost message isn't rotated,
 * because it could end up looking like a plus sign.
 */
export function tipOf({ head, degrees, isLost }: Arrow) {
  const place = `translate(${head.x.toFixed(1)} ${head.y.toFixed(1)})`;
  if (isLost) return { d: CROSS, transform: place };
  return { d: POINT, transform: `${place} rotate(${degrees})` };
}

function arrowsOfCall(moment: Moment): readonly Arrow[] {
  const { cluster, texts } = moment;
  const call = cluster.calls.findLast(({ isHidden }) => !isHidden);
  if (call === undefined) return [];
  const client = boxOfClient(cluster);
  const node = placeOf(cluster, call.to);
  const asked = describeRequest(call.request, moment);
  const result = describeResult(call.result, moment);
  const isAnswered = call.result.kind !== "waiting" && call.result.kind !== "unknown";
  const request: Arrow = {
    ...way(client, node, 1),
    key: `request ${cluster.calls.length}`,
    tone: "ink",
    lines: isAnswered ? [asked] : [asked, result],
  };
  const response: Arrow = {
    ...way(node, client, 1),
    key: `response ${cluster.calls.length}`,
    tone: call.result.kind === "ok" ? "good" : "bad",
    lines: [texts.response, result],
  };
  return isAnswered ? [request, response] : [request];
}

function arrowOfPacket(packet: Packet, moment: Moment): Arrow {
  const { cluster, now, texts } = moment;
  const { id, message, sentAt, lostAt = Infinity } = packet;
  const flightMs = Math.max(lostAt - sentAt, MIN_FLIGHT_MS);
  const share = Math.min(now - sentAt, flightMs) / LATENCY_MS;
  const isLost = lostAt <= now || cluster.network.isBlocked(packet, now);
  const title = titleOf(message, moment);
  return {
    ...way(placeOf(cluster, message.from), placeOf(cluster, message.to), share),
    key: `packet ${id}`,
    tone: isLost ? "bad" : toneOf(packet),
    lines: isLost ? [texts.lost, title] : [title, ...detailsOf(message, moment)],
    isLost,
    packet,
  };
}

function toneOf({ message }: Packet): Arrow["tone"] {
  const kind = kindOf(message);
  if (kind === "denial" || kind === "rejection") return "bad";
  if (kind.includes("vote")) return "vote";
  return kind.startsWith("heartbeat") ? "good" : "data";
}

function way(from: Point, to: Point, share: number) {
  const [tail, end] = lane(from, to, 6);
  return {
    tail,
    head: between(tail, end, share),
    degrees: Math.round((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI),
    middle: between(tail, end, 0.5),
    beside: between(...lane(from, to, 24), 0.5),
  };
}
