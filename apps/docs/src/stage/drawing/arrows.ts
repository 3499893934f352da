// Everything that travels: the client's request, its response, and the messages between nodes.
import { LATENCY_MS } from "../../cluster/network.ts";
import { kindOf, type Packet } from "../../cluster/packet.ts";
import { between, boxOfClient, lane, placeOf, type Point } from "./geometry.ts";
import type { Moment } from "./moment.ts";
import { shownPackets } from "./shown-packets.ts";
import { describeRequest, describeResult, detailsOf, titleOf } from "./words.ts";

/** The colours. In a crowded picture, the earlier ones get the better places for their labels. */
const tones = ["ink", "bad", "vote", "data", "good"] as const;

export interface Arrow {
  readonly key: string;
  readonly tone: (typeof tones)[number];
  /** The text of its label. */
  readonly lines: readonly string[];
  readonly tail: Point;
  readonly head: Point;
  readonly degrees: number;
  /** The middle of the whole way. */
  readonly middle: Point;
  /** The best place for the label. It stands still, so that it can be read and clicked. */
  readonly beside: Point;
  /** Absent between the client and a node. */
  readonly packet?: Packet;
}

export function arrowsOf(moment: Moment): readonly Arrow[] {
  const messages = shownPackets(moment)
    .map((packet) => arrowOfPacket(packet, moment))
    .toSorted((a, b) => tones.indexOf(a.tone) - tones.indexOf(b.tone));
  return [...arrowsOfCall(moment), ...messages];
}

function arrowsOfCall(moment: Moment): readonly Arrow[] {
  const { cluster, texts } = moment;
  const call = cluster.calls.findLast(({ isTold }) => !isTold);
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
  const { cluster, now } = moment;
  const { id, message, sentAt } = packet;
  const share = (now - sentAt) / LATENCY_MS;
  return {
    ...way(placeOf(cluster, message.from), placeOf(cluster, message.to), share),
    key: `packet ${id}`,
    tone: toneOf(packet),
    lines: [titleOf(message, moment), ...detailsOf(message, moment)],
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
