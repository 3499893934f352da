// Describes the Raft core's events in plain sentences when there's no scripted caption to show.
import type { NodeEvent } from "../../cluster/cluster.ts";
import type { Texts } from "../texts.ts";
import type { Moment } from "../drawing/moment.ts";

export function narrate({ cluster, known, texts }: Moment): readonly string[] {
  const explained = cluster.events.filter(({ event: { type } }) => {
    if (type === "commitAdvanced" || type === "entriesTruncated") return known.includes("commit");
    return type === "stopped" || type === "restarted" || known.includes("term");
  });
  return explained.flatMap((each) => sentenceOf(each, texts) ?? []);
}

function sentenceOf({ id, event, isLeader }: NodeEvent, texts: Texts): string | undefined {
  const { events, rejections } = texts;
  if (event.type === "electionStarted") {
    return event.preVote ? events.asks(id) : events.campaigns(id, event.term);
  }
  if (event.type === "steppedDown") {
    return event.reason === "quorumLost" ? events.losesQuorum(id) : events.seesHigherTerm(id);
  }
  if (event.type === "stopped" || event.type === "restarted") return events[event.type](id);
  if (event.type === "voteRejected") return events.rejects(id, event.to, rejections[event.reason]);
  if (event.type === "electionWon") return events.wins(id, event.term);
  if (event.type === "entriesTruncated") return events.truncates(id, event.fromIndex);
  if (event.type === "commitAdvanced" && isLeader) return events.commits(id, event.commitIndex);
  return undefined;
}
