// The section "Why" of the page. It explains how the leader was elected, or why there is no leader.
// A click on an earlier election shows that election instead.

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import {
  causeOf,
  leaderOf,
  outcomeOf,
  type Step,
  stepsOf,
  stepsWithoutLeader,
} from "../explain.ts";
import type { Picture } from "../picture.ts";
import { formatDuration } from "../format.ts";

export const timeOfDay = (atMs: number): string => new Date(atMs).toTimeString().slice(0, 8);

export function Why({ picture }: { readonly picture: Picture }): JSX.Element {
  const { elections, problems } = picture;
  const leader = leaderOf(picture);
  // `during` is the leader's term at the time of the click. The choice ends with that term, so that
  // an old election does not hide a current one.
  const [choice, choose] = useState<{ term: number; during: number | undefined }>();
  const term = choice !== undefined && choice.during === leader?.term ? choice.term : leader?.term;
  const election = elections.find((each) => each.term === term);
  const unexplained =
    leader === undefined
      ? stepsWithoutLeader(picture)
      : [{ text: `${leader.id} won the election of term ${term}` }];
  const steps: readonly Step[] = election === undefined ? unexplained : stepsOf(election);
  const outcome = election && outcomeOf(election);
  const present = leader === undefined ? "Why there is no leader" : `Why ${leader.id} leads`;
  const timeOf = (atMs: number) =>
    election === undefined ? "" : formatDuration(Math.max(0, atMs - (steps[0]?.atMs ?? atMs)));
  return (
    <section class="why" aria-label="Why" tabIndex={0}>
      <h2>
        {election === undefined || term === leader?.term
          ? present
          : `Why ${election.leaderId} led term ${term}`}
      </h2>
      <ol class="chain">
        {steps.map(({ atMs, text, note, kind }, at) => (
          <li key={at} class={kind}>
            <time>{atMs !== undefined && timeOf(atMs)}</time>
            <p>
              {text} <small>{note}</small>
            </p>
          </li>
        ))}
      </ol>
      {outcome && <p class={election?.writes?.lost ? "outcome bad" : "outcome good"}>{outcome}.</p>}
      {problems.map(({ detail }, at) => (
        <p key={at} class="warning">
          {detail}
        </p>
      ))}
      <ol aria-label="Elections">
        {elections.toReversed().map((each) => (
          <li key={each.term}>
            <button
              title={causeOf(each)}
              aria-pressed={each === election}
              onClick={() =>
                choose(each === election ? undefined : { term: each.term, during: leader?.term })
              }
            >
              <time>{timeOfDay(each.wonAtMs)}</time> {each.leaderId} won term {each.term} ·{" "}
              {each.incidents?.[0]?.text ?? reasons[each.reason]}
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}

const reasons = {
  start: "after the start",
  leaderSilent: "leader silent",
  leaderDisconnected: "leader disconnected",
  steppedDown: "leader stepped down",
  transfer: "handover",
};
