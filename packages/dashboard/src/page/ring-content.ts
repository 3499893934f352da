// Chooses the words beside each node of the ring, and the line between each two nodes.

import type { Member, Picture } from "../picture.ts";
import type { RingLink, RingNode } from "../views/ring.tsx";
import { countOf, durationOf } from "../words.ts";

export function nodesOf({ members, viewer }: Picture): readonly RingNode[] {
  return members.map(({ id, role, term, trouble, lacks, timer, follows, isLearner }) => {
    const log =
      lacks === undefined
        ? []
        : [lacks > 0 ? `lacks ${countOf(lacks, "entry", "entries")}` : "log up to date"];
    // Without a leader, the timer may count from the start of the node.
    const contact =
      timer === undefined || follows === undefined
        ? []
        : [`contact ${durationOf(timer.elapsedMs)} ago`];
    const notes = {
      leader: [`term ${term}`],
      candidate: ["asks for votes"],
      follower: [...log, ...contact],
      away: lacks ? log : [],
      unknown: [`not tracked by ${viewer}`],
    }[role];
    const title = trouble ?? (isLearner ? "learner" : role === "unknown" ? "voter" : role);
    const remaining =
      timer && role === "follower" && !isLearner
        ? Math.max(0, 1 - timer.elapsedMs / timer.timeoutMs)
        : undefined;
    return {
      id,
      role,
      title,
      notes: members.length > 4 ? notes.slice(0, 1) : notes,
      timer: remaining,
    };
  });
}

export function linksOf(picture: Picture): readonly RingLink[] {
  const { members } = picture;
  return members.flatMap((one, at) =>
    members.slice(at + 1).map((other) => {
      const link = linkOf([one, other], picture);
      // With many nodes, labels would cover each other.
      return {
        ...link,
        id: `${one.id}–${other.id}`,
        label: members.length > 5 ? undefined : link.label,
      };
    }),
  );
}

function linkOf(
  [one, other]: readonly [Member, Member],
  { links, members, viewer }: Picture,
): RingLink {
  const rank = ({ role }: Member): number => ["candidate", "leader"].indexOf(role);
  const [sender, receiver] = rank(other) > rank(one) ? [other, one] : [one, other];
  const ends = { from: sender.id, to: receiver.id };
  const faults = links.filter(({ from, to }) =>
    [from, to].every((id) => id === one.id || id === other.id),
  );
  const fault = faults.find(({ isCut }) => isCut) ?? faults[0];
  const labelOr = (text: string | undefined) =>
    fault?.label ?? (members.length > 3 ? undefined : text);
  if (fault?.isCut) return { ...ends, kind: "cut", label: fault.label };
  if (viewer === undefined && rank(sender) >= 0 && receiver.role === "away")
    return { ...ends, kind: "cut", label: labelOr("no response") };
  if (sender.role === "candidate")
    return { ...ends, kind: "votes", label: labelOr("vote for me?") };
  if (sender.role !== "leader" || receiver.follows !== sender.id)
    return { ...ends, kind: "idle", label: fault?.label };
  const label =
    receiver.roundTripMs === undefined
      ? "replicates"
      : `ping ${receiver.roundTripMs.toFixed(1)} ms`;
  return { ...ends, kind: "messages", label: labelOr(label) };
}
