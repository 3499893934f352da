// Defines the actions that a story or the reader can perform on a simulated cluster.
import type { NodeId } from "@quorate/core";
import type { Request } from "./call.ts";
import type { Cluster, Protection } from "./cluster.ts";
import type { Packet } from "./packet.ts";

export type Action =
  | { readonly type: "stop" | "start" | "fire" | "compact" | "favour"; readonly id: NodeId }
  | { readonly type: "isolate" | "reconnect"; readonly id: NodeId }
  | { readonly type: "cut" | "mend"; readonly link: readonly [NodeId, NodeId] }
  | { readonly type: "drop"; readonly isLost: (packet: Packet) => boolean }
  | { readonly type: "switch"; readonly protection: Protection; readonly isOn: boolean }
  | { readonly type: "call"; readonly to: NodeId; readonly request: Request }
  /** Retries the client's last call, reusing its ID. */
  | { readonly type: "retry"; readonly to: NodeId };

export function perform(cluster: Cluster, action: Action): void {
  const { network, nodes, calls } = cluster;
  switch (action.type) {
    case "stop":
      return cluster.stop(action.id);
    case "start":
      return cluster.start(action.id);
    case "fire":
      return cluster.node(action.id).driver?.fireTimer();
    case "compact":
      return cluster.node(action.id).driver?.compact();
    case "favour":
      cluster.timeouts.favoured = action.id;
      return;
    case "isolate":
      return nodes.forEach(({ id }) => network.cut(action.id, id));
    case "reconnect":
      return nodes.forEach(({ id }) => network.mend(action.id, id));
    case "cut":
      return network.cut(...action.link);
    case "mend":
      return network.mend(...action.link);
    case "drop":
      return network.drop(cluster.now, action.isLost);
    case "switch":
      return cluster.switchProtection(action.protection, action.isOn);
    case "call":
      return cluster.call({ id: calls.length + 1, to: action.to, request: action.request });
    case "retry":
      return retry(cluster, action.to);
  }
}

function retry(cluster: Cluster, to: NodeId): void {
  const last = cluster.calls.at(-1);
  if (last !== undefined) cluster.call({ id: last.id, to, request: last.request });
}
