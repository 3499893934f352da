// Turns a `Picture` into the input of the `Ring` view: the text beside each node, and the line
// between each pair of nodes.

import type { Member, Picture } from "../picture.ts";
import type { RingLink, RingNode } from "../views/ring.tsx";
import { formatCount, formatDuration } from "../format.ts";

export function nodesOf({ members, viewer }: Picture): readonly RingNode[] {
  return members.map((member) => {
    const notes = notesOf(member, viewer);
    return {
      id: member.id,
      role: member.role,
      title: titleOf(member),
      // With many nodes, there is room for only one note.
      notes: members.length > 4 ? notes.slice(0, 1) : notes,
      timer: remainingShareOf(member),
    };
  });
}

export function linksOf(picture: Picture): readonly RingLink[] {
  const { members } = picture;
  return members.flatMap((first, position) =>
    members.slice(position + 1).map((second) => {
      const link = linkOf([first, second], picture);
      // With many nodes, labels would cover each other.
      const label = members.length > 5 ? undefined : link.label;
      return { ...link, id: `${first.id}–${second.id}`, label };
    }),
  );
}

function titleOf({ trouble, isLearner, role }: Member): string {
  if (trouble !== undefined) return trouble;
  if (isLearner) return "learner";
  return role === "unknown" ? "voter" : role;
}

function notesOf(member: Member, viewer: string | undefined): readonly string[] {
  switch (member.role) {
    case "leader":
      return [`term ${member.term}`];
    case "candidate":
      return ["asks for votes"];
    case "follower":
      return [...logNote(member), ...contactNote(member)];
    case "away":
      return member.missingEntries ? logNote(member) : [];
    case "unknown":
      return [`not tracked by ${viewer}`];
  }
}

function logNote(member: Member): readonly string[] {
  const count = member.missingEntries;
  if (count === undefined) return [];
  return [count > 0 ? `lacks ${formatCount(count, "entry", "entries")}` : "log up to date"];
}

function contactNote({ timer, follows }: Member): readonly string[] {
  // Without a leader, the timer may count from the start of the node instead of a contact.
  if (timer === undefined || follows === undefined) return [];
  return [`contact ${formatDuration(timer.elapsedMs)} ago`];
}

/** Returns the remaining share of the election timeout. Only a voting follower has such a share. */
function remainingShareOf({ timer, role, isLearner }: Member): number | undefined {
  if (timer === undefined || role !== "follower" || isLearner) return undefined;
  return Math.max(0, 1 - timer.elapsedMs / timer.timeoutMs);
}

function linkOf(
  [first, second]: readonly [Member, Member],
  { links, members, viewer }: Picture,
): RingLink {
  // Arrows start at a leader, or else at a candidate. All other roles have the rank -1.
  const rank = ({ role }: Member): number => ["candidate", "leader"].indexOf(role);
  const [sender, receiver] = rank(second) > rank(first) ? [second, first] : [first, second];
  const ends = { from: sender.id, to: receiver.id };
  const isEnd = (id: string): boolean => id === first.id || id === second.id;
  const faults = links.filter(({ from, to }) => isEnd(from) && isEnd(to));
  const fault = faults.find(({ isCut }) => isCut) ?? faults[0];
  // With more than three nodes, only faults get a label.
  const labelOr = (text: string) => fault?.label ?? (members.length > 3 ? undefined : text);

  if (fault?.isCut) return { ...ends, kind: "cut", label: fault.label };
  if (viewer === undefined && rank(sender) >= 0 && receiver.role === "away") {
    return { ...ends, kind: "cut", label: labelOr("no response") };
  }
  if (sender.role === "candidate") {
    return { ...ends, kind: "votes", label: labelOr("vote for me?") };
  }
  if (sender.role !== "leader" || receiver.follows !== sender.id) {
    return { ...ends, kind: "idle", label: fault?.label };
  }
  const { roundTripMs } = receiver;
  const label = roundTripMs === undefined ? "replicates" : `ping ${roundTripMs.toFixed(1)} ms`;
  return { ...ends, kind: "messages", label: labelOr(label) };
}
