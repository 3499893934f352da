// The dashboard's "Why" section, which explains how the leader was elected or why there isn't one.
// Clicking an earlier election shows that one instead.

import { Fragment, type JSX } from "preact";
import { useState } from "preact/hooks";
import {
  causeOf,
  lostTermsOf,
  impactOf,
  type Step,
  stepsOf,
  stepsWithoutLeader,
} from "../explain.ts";
import { formatDuration } from "../format.ts";
import { leaderOf } from "../headline.ts";
import { translated } from "../language.ts";
import type { Election, Picture } from "../picture.ts";

const texts = translated(
  {
    why: "Why",
    noLeader: "Why there's no leader",
    hasNoLeader: (id: string) => `Why ${id} has no leader`,
    leads: (id: string) => `Why ${id} is the leader`,
    led: (id: string, term: number) => `Why ${id} won term ${term}`,
    won: (id: string, term: number) => `${id} won term ${term}`,
    sentence: (text: string) => `${text}.`,
    details: "Node messages",
    elections: "Elections",
    first: "first election",
    start: "startup",
    leaderSilent: "leader not responding",
    leaderDisconnected: "leader disconnected",
    steppedDown: "leader stepped down",
    transfer: "transfer",
  },
  {
    why: "原因",
    noLeader: "为什么没有领导者",
    hasNoLeader: (id) => `为什么 ${id} 没有领导者`,
    leads: (id) => `为什么 ${id} 是领导者`,
    led: (id, term) => `为什么 ${id} 赢得任期 ${term}`,
    won: (id, term) => `${id} 赢得任期 ${term}`,
    sentence: (text) => `${text}。`,
    details: "节点的原始消息（英文）",
    elections: "历次选举",
    first: "首次选举",
    start: "启动之后",
    leaderSilent: "领导者无响应",
    leaderDisconnected: "领导者连接断开",
    steppedDown: "领导者退位",
    transfer: "移交",
  },
);

export const timeOfDay = (atMs: number): string => new Date(atMs).toTimeString().slice(0, 8);

type Choice = {
  readonly election: Election | undefined;
  readonly choose: (election: Election | undefined) => void;
};

/** Returns the election that the user selected, defaulting to the current leader's election. */
export function useChoice(picture: Picture): Choice {
  const leaderTerm = leaderOf(picture)?.term;
  // `during` is the leader's term when the user clicked. The selection expires when that term ends,
  // so that an old election doesn't hide a new one.
  const [choice, setChoice] = useState<{ term: number; during: number | undefined }>();
  const term = choice !== undefined && choice.during === leaderTerm ? choice.term : leaderTerm;
  return {
    election: picture.elections.find((each) => each.term === term),
    choose: (election) => setChoice(election && { term: election.term, during: leaderTerm }),
  };
}

type Props = Choice & {
  readonly picture: Picture;
  /** The index of the step that's being replayed. */
  readonly currentStep: number | undefined;
};

export function Why({ picture, election, choose, currentStep }: Props): JSX.Element {
  const { conditions, details = [] } = picture;
  const steps = election === undefined ? stepsWithoutElection(picture) : stepsOf(election);
  const impact = election && impactOf(election);
  const timeOf = (atMs: number) => formatDuration(Math.max(0, atMs - (steps[0]?.atMs ?? atMs)));
  return (
    <section class="why" aria-label={texts().why} tabIndex={0}>
      <h2>{headingOf(picture, election)}</h2>
      {conditions.map(({ detail }, at) => (
        <p key={at} class="warning">
          {detail}
        </p>
      ))}
      <ol class="chain">
        {steps.map(({ atMs, text, note, kind }, at) => (
          <li key={at} class={kind} aria-current={at === currentStep ? "step" : undefined}>
            <time>{atMs !== undefined && timeOf(atMs)}</time>
            <p>
              {text} <small>{note}</small>
            </p>
          </li>
        ))}
      </ol>
      {impact && (
        <p class={election?.writes?.lost ? "impact bad" : "impact good"}>
          {texts().sentence(impact)}
        </p>
      )}
      <Elections picture={picture} election={election} choose={choose} />
      <details hidden={details.length === 0}>
        <summary>{texts().details}</summary>
        {details.map((detail, at) => (
          <p key={at} lang="en">
            {detail}
          </p>
        ))}
      </details>
    </section>
  );
}

function headingOf(picture: Picture, election: Election | undefined): string {
  const leader = leaderOf(picture);
  if (election !== undefined && election.term !== leader?.term) {
    return texts().led(election.leaderId, election.term);
  }
  if (leader !== undefined) return texts().leads(leader.id);
  return picture.viewer === undefined ? texts().noLeader : texts().hasNoLeader(picture.viewer);
}

function stepsWithoutElection(picture: Picture): readonly Step[] {
  const leader = leaderOf(picture);
  if (leader === undefined) return stepsWithoutLeader(picture);
  return [{ text: texts().won(leader.id, leader.term) }];
}

/** Lists elections from newest to oldest, interleaved with any terms that had no winner. */
function Elections({ picture, election, choose }: Omit<Props, "currentStep">) {
  return (
    <ol aria-label={texts().elections}>
      {picture.elections.toReversed().map((each) => {
        const isShown = each.term === election?.term;
        const lostTerms = lostTermsOf(each);
        return (
          <Fragment key={each.term}>
            <li>
              <button
                title={causeOf(each)}
                aria-pressed={isShown}
                onClick={() => choose(isShown ? undefined : each)}
              >
                <time>{timeOfDay(each.wonAtMs)}</time> {texts().won(each.leaderId, each.term)} ·{" "}
                {each.incidents?.[0]?.text ?? texts()[each.isFirst ? "first" : each.reason]}
              </button>
            </li>
            {lostTerms && <li class="lost">{lostTerms.text}</li>}
          </Fragment>
        );
      })}
    </ol>
  );
}
