// Renders every tab except Cluster. This is the best place to start reading the data views.
//
// All data comes from the replica on the node that served the dashboard. That replica can lag
// behind, so a notice above the data says how current it is.

import type { JSX } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { leaderOf } from "../../headline.ts";
import { translated } from "../../language.ts";
import type { Picture } from "../../picture.ts";
import { OtherNodes } from "../other-nodes.tsx";
import { Jobs } from "./jobs.tsx";
import { Locks } from "./locks.tsx";
import { NodeFacts } from "./node.tsx";
import { Failure } from "./parts.tsx";
import { Sql } from "./sql.tsx";
import { Tables } from "./tables.tsx";
import { isOffered, type Navigation, tabTexts } from "./tabs.tsx";

type Props = Navigation & {
  readonly picture: Picture;
  /** True if the latest status request failed. */
  readonly isOutdated: boolean;
};

const texts = translated(
  {
    ofLeader: (node: string) => `Read-only data from the leader, ${node}.`,
    ofFollower: (node: string, leader: string) =>
      `Read-only data from ${node}, which may be behind the leader, ${leader}.`,
    noLeader: (node: string) =>
      `${node} has no leader, so this data may be stale. Other nodes may have newer data.`,
    behind: (node: string) =>
      `${node} hasn't applied the whole log yet. Missing data may still exist.`,
    noContact: (node: string) => `Can't reach ${node}, so this data may be stale.`,
    ownFacts: (node: string) => `Details for ${node}. Each node has its own dashboard.`,
    needsRead: "Your token has the monitor role, which can't see any data.",
    absent: "This cluster has no data of this kind.",
  },
  {
    ofLeader: (node) => `只读。这是领导者 ${node} 的副本。`,
    ofFollower: (node, leader) => `只读。这是 ${node} 的副本，可能落后于领导者 ${leader}。`,
    noLeader: (node) => `${node} 当前没有领导者，其副本可能已过时。其他节点可能有更新的数据。`,
    behind: (node) => `${node} 尚未应用全部日志。缺少的数据可能仍然存在。`,
    needsRead: "你的令牌是 monitor 角色，不能查看任何数据。",
    noContact: (node) => `无法连接 ${node}。本页的数据可能已过时。`,
    ownFacts: (node) => `以下是 ${node} 的信息。每个节点都有自己的页面。`,
    absent: "此集群没有这类数据。",
  },
);

export function DataPage(props: Props): JSX.Element {
  const title = tabTexts()[props.tab];
  useLayoutEffect(() => {
    document.title = `${title} · Quorate`;
  }, [title]);
  const { text, tone } = freshnessOf(props);
  return (
    <>
      <div>
        <h1>{title}</h1>
        <p role="status" class={tone}>
          {text}
          {props.isOutdated && <OtherNodes picture={props.picture} />}
        </p>
      </div>
      <section aria-label={title}>
        <View {...props} />
      </section>
    </>
  );
}

function freshnessOf({ picture, isOutdated, tab }: Props): { text: string; tone: string } {
  const { viewer = "" } = picture;
  const leader = leaderOf(picture)?.id;
  if (isOutdated) return { text: texts().noContact(viewer), tone: "notice bad" };
  if (picture.isBehind) {
    const cause = leader === undefined ? texts().noLeader(viewer) : "";
    return { text: `${texts().behind(viewer)} ${cause}`, tone: "notice warning" };
  }
  if (tab === "node") return { text: texts().ownFacts(viewer), tone: "soft" };
  if (leader === undefined) return { text: texts().noLeader(viewer), tone: "notice warning" };
  if (leader === viewer) return { text: texts().ofLeader(viewer), tone: "soft" };
  return { text: texts().ofFollower(viewer, leader), tone: "soft" };
}

function View({ tab, contents: { body, error }, picture, isOutdated }: Props): JSX.Element {
  if (tab === "node") return <NodeFacts />;
  if (body === undefined) return <Failure error={error} />;
  if (body.role === "monitor") return <p class="notice warning">{texts().needsRead}</p>;
  if (!isOffered(tab, body)) return <p class="soft">{texts().absent}</p>;
  const isCurrent = !isOutdated && !picture.isBehind && leaderOf(picture) !== undefined;
  if (tab === "tables") return <Tables {...body} isCurrent={isCurrent} />;
  if (tab === "sql") return <Sql role={body.role} />;
  const { locks = "" } = body;
  const List = tab === "locks" ? Locks : Jobs;
  return <List definition={locks} isCurrent={isCurrent} />;
}
