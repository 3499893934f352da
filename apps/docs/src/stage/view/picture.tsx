// The picture of a cluster: nodes, links and the packets in flight.
import type { NodeId } from "@quorate/core";
import type { Node } from "../../cluster/cluster.ts";
import type { Driver } from "../../cluster/driver.ts";
import type { Texts } from "../texts.ts";
import { acting, type Controls } from "./controls.ts";
import { dotOf, placeOf, styleAt } from "./geometry.ts";
import { Packets } from "./packets.tsx";

type Link = readonly [NodeId, NodeId];

export function Picture(controls: Controls) {
  const { nodes } = controls.player.cluster;
  const links = nodes.flatMap((one, at) => nodes.slice(at + 1).map(({ id }): Link => [one.id, id]));
  return (
    <div class="picture" role="group" aria-label={controls.texts.cluster}>
      <svg aria-hidden="true">
        {links.map((link) => (
          <Line key={link.join()} link={link} {...controls} />
        ))}
      </svg>
      {nodes.map((node) => (
        <NodeButton key={node.id} node={node} {...controls} />
      ))}
      {links.map((link) => (
        <LinkButton key={link.join()} link={link} {...controls} />
      ))}
      <Packets {...controls} />
    </div>
  );
}

function Line({ link, player: { cluster } }: Controls & { link: Link }) {
  const from = placeOf(cluster, link[0]);
  const to = placeOf(cluster, link[1]);
  const ends = { x1: `${from.x}%`, y1: `${from.y}%`, x2: `${to.x}%`, y2: `${to.y}%` };
  return <line class={cluster.network.isCut(...link) ? "cut" : undefined} {...ends} />;
}

function LinkButton({ link, ...controls }: Controls & { link: Link }) {
  const { cluster } = controls.player;
  const isCut = cluster.network.isCut(...link);
  const label = isCut ? controls.texts.mendLink(...link) : controls.texts.cutLink(...link);
  return (
    <button
      type="button"
      class={isCut ? "link cut" : "link"}
      style={styleAt(dotOf(placeOf(cluster, link[0]), placeOf(cluster, link[1])))}
      aria-label={label}
      title={label}
      onClick={acting(controls, { type: isCut ? "mend" : "cut", link })}
    />
  );
}

function NodeButton({ node: { id, driver, disk }, ...controls }: Controls & { node: Node }) {
  const { player, texts } = controls;
  const role = driver?.raft.status().role ?? "stopped";
  const hasElectionTimer = driver !== undefined && role !== "leader";
  const leftMs = hasElectionTimer ? driver.timerMs - (player.now - player.cluster.now) : 0;
  const leftShare = hasElectionTimer ? leftMs / driver.maxTimeoutMs : 0;
  return (
    <button
      type="button"
      class="node"
      data-role={role}
      style={{ ...styleAt(placeOf(player.cluster, id)), "--left": leftShare }}
      title={driver === undefined ? texts.startNode : texts.stopNode}
      onClick={acting(controls, { type: driver === undefined ? "start" : "stop", id })}
    >
      <b>{id}</b> <span>{texts.roles[role]}</span> <span>{texts.term(disk.hardState.term)}</span>{" "}
      {driver !== undefined && <small>{badgeOf(driver, texts)}</small>}{" "}
      {driver?.isBoundByLease && <small class="lease">{texts.lease}</small>}
    </button>
  );
}

/** Returns the node's vote while an election is open, and otherwise its value of `x`. */
function badgeOf({ raft, service }: Driver, texts: Texts): string {
  const { id, role, votedFor, leaderId } = raft.status();
  const isElectionOpen = role === "follower" && leaderId === undefined;
  const isVoter = isElectionOpen && votedFor !== undefined && votedFor !== id;
  return isVoter ? texts.votedFor(votedFor) : `x = ${service.state.x}`;
}
