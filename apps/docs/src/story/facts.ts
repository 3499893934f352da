// The grammar for the assertions ("facts") in a step's `until` and `expect` lists.
import type { Entry, NodeId, RaftStatus } from "@quorate/core";
import type { Result } from "../cluster/call.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { VISIBLE_MS } from "../cluster/network.ts";
import { kindOf, packetKinds } from "../cluster/packet.ts";
import { commandOf, formatCommand } from "../cluster/state-machine.ts";
import { type Grammar, oneOf } from "./grammar.ts";

export type Fact = (cluster: Cluster) => boolean;

const roles = ["follower", "preCandidate", "candidate", "leader"] as const;
const resultKinds = ["waiting", "redirected", "no leader", "lost", "unknown"] as const;

export const facts: Grammar<Fact> = {
  "no node leads": () => (cluster) => cluster.leader === undefined,
  "NODE is in term NUMBER": (id, term) => status(id, (own) => own.term === Number(term)),
  "NODE is beyond term NUMBER": (id, term) => status(id, (own) => own.term > Number(term)),
  "NODE is bound by the lease": (id) => (cluster) => {
    return cluster.node(id).driver?.isBoundByLease === true;
  },
  "NODE is free of the lease": (id) => (cluster) => {
    return cluster.node(id).driver?.isBoundByLease === false;
  },
  "NODE is WORDS": (id, role) => status(id, (own) => own.role === oneOf(roles, role)),
  "NODE follows NODE": (id, leaderId) => status(id, (own) => own.leaderId === leaderId),
  "NODE voted for NODE": (id, candidate) => status(id, (own) => own.votedFor === candidate),
  "NODE has committed NUMBER": (id, index) => status(id, (own) => own.commitIndex === +index),
  "NODE has x = NUMBER": (id, x) => (cluster) => cluster.node(id).driver?.service.state.x === +x,
  "NODE has nextIndex NUMBER and matchIndex NUMBER for NODE": (id, next, match, peerId) => {
    return status(id, ({ peers }) => {
      const peer = peers.find((each) => each.id === peerId);
      return peer?.nextIndex === Number(next) && peer.matchIndex === Number(match);
    });
  },
  "NODE stores WORDS": (id, log) => (cluster) => {
    return cluster.node(id).disk.entries.map(formatEntry).join("; ") === log;
  },
  "NODE sends WORDS to NODE": (from, kind, to) => isInFlight(from, kind, to),
  "NODE rejects NODE because WORDS": (from, to, reason) => isInFlight(from, "denial", to, reason),
  "call NUMBER returns NUMBER": (number, x) => {
    return callResult(number, (own) => own.kind === "ok" && own.x === Number(x));
  },
  "call NUMBER is WORDS": (number, kind) => {
    return callResult(number, (own) => own.kind === oneOf(resultKinds, kind));
  },
};

function status(id: NodeId, holds: (status: RaftStatus) => boolean): Fact {
  return (cluster) => {
    const { driver } = cluster.node(id);
    return driver !== undefined && holds(driver.raft.status());
  };
}

function callResult(number: string, holds: (result: Result) => boolean): Fact {
  return ({ calls }) => {
    const call = calls[Number(number) - 1];
    return call !== undefined && holds(call.result);
  };
}

/** Only matches packets that have travelled far enough from their sender to be visible. */
function isInFlight(from: NodeId, kind: string, to: NodeId, reason?: string): Fact {
  return ({ network, now }) =>
    network.packets.some(({ message, sentAt }) => {
      const isVisible = now - sentAt >= VISIBLE_MS;
      const isOnLink = message.from === from && message.to === to;
      const hasReason = reason === undefined || ("reason" in message && message.reason === reason);
      return isVisible && isOnLink && hasReason && kindOf(message) === oneOf(packetKinds, kind);
    });
}

function formatEntry(entry: Entry): string {
  const command = commandOf(entry);
  return command === undefined ? "empty" : formatCommand(command);
}
