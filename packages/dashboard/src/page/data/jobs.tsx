// The Jobs tab, which lists every job that has ever started, with its last finished run and any
// incomplete runs.

import type { JSX } from "preact";
import { translated } from "../../language.ts";
import { nameOf } from "../requests.ts";
import { type DefinitionProps, Listing } from "./listing.tsx";
import { formatDate } from "./parts.tsx";
import { tabTexts } from "./tabs.tsx";

/** The result of the `listJobs` query in `@quorate/locks`. Times are Unix milliseconds. */
type JobPage = { readonly jobs: readonly Job[]; readonly next?: string };
type Job = {
  readonly name: string;
  readonly state: "idle" | "running" | "interrupted" | "blocked";
  readonly isFailing: boolean;
  readonly latestDueAt: number;
  readonly running: readonly { readonly owner: string }[];
  readonly incomplete: readonly {
    readonly reason: "interrupted" | "missed";
    readonly dueAt: number;
    /** Only set for interrupted runs. */
    readonly owner?: string;
  }[];
  readonly lastRun?: {
    readonly dueAt: number;
    readonly owner: string;
    readonly finishedAt: number;
    readonly status: "succeeded" | "failed";
  };
};

const SHOWN_INCOMPLETE_RUNS = 3;
const tones = {
  idle: "soft",
  running: "good",
  succeeded: "good",
  missed: "warning",
  interrupted: "warning",
  blocked: "bad",
  failed: "bad",
};

const texts = translated(
  {
    columns: ["Job", "State", "Last due", "Last finished run", "Recent incomplete runs"],
    empty: "No jobs have started yet.",
    idle: "idle",
    running: "running",
    succeeded: "succeeded",
    missed: "missed",
    interrupted: "interrupted",
    blocked: "blocked by a future due time",
    failed: "failed",
    failing: "failing",
    seeLog: (owner: string) => `Look for the error in ${owner}'s log.`,
  },
  {
    columns: ["任务", "状态", "最近的计划时间", "上次结束的运行", "最近未完成的运行"],
    empty: "还没有任务启动过。",
    idle: "空闲",
    running: "运行中",
    succeeded: "成功",
    missed: "错过",
    interrupted: "中断",
    blocked: "被未来的计划时间阻塞",
    failed: "失败",
    failing: "异常",
    seeLog: (owner) => `请在 ${owner} 的日志中查找错误。`,
  },
);

export function Jobs({ definition, isCurrent }: DefinitionProps): JSX.Element {
  return (
    <Listing<JobPage>
      query={`${encodeURIComponent(definition)}/listJobs`}
      input={{ limit: 50 }}
      label={tabTexts().jobs}
      columns={texts().columns}
      rowsOf={({ jobs }) => jobs.map(cellsOf)}
      empty={texts().empty}
      isCurrent={isCurrent}
    />
  );
}

function cellsOf(job: Job) {
  const { name, state, isFailing, latestDueAt, running, lastRun, incomplete } = job;
  const failedOwner = failedOwnerOf(job);
  return [
    <code key="name">{name}</code>,
    <>
      {isFailing ? (
        <b class="bad">
          {texts().failing} · {texts()[state]}
        </b>
      ) : (
        <Word of={state} />
      )}{" "}
      <small>{running.map(({ owner }) => nameOf(owner)).join(", ")}</small>
      {failedOwner && <small>{texts().seeLog(nameOf(failedOwner))}</small>}
    </>,
    formatDate(latestDueAt),
    lastRun && (
      <>
        <Word of={lastRun.status} /> {formatDate(lastRun.finishedAt)}
        <small>{nameOf(lastRun.owner)}</small>
      </>
    ),
    incomplete.slice(-SHOWN_INCOMPLETE_RUNS).map(({ reason, dueAt }, position) => (
      <p key={position}>
        <Word of={reason} /> {formatDate(dueAt)}
      </p>
    )),
  ];
}

/** Returns the owner of a failing job's latest failed or interrupted run. */
function failedOwnerOf({ isFailing, state, lastRun, incomplete }: Job): string | undefined {
  if (!isFailing) return undefined;
  const interrupted = incomplete.findLast(({ reason }) => reason === "interrupted");
  if (lastRun?.status === "failed") {
    const wasInterruptedLater = interrupted !== undefined && interrupted.dueAt > lastRun.dueAt;
    return wasInterruptedLater ? interrupted.owner : lastRun.owner;
  }
  // A blocked job counts as failing even if it recovered from its interruptions long ago.
  return state === "blocked" ? undefined : interrupted?.owner;
}

function Word({ of }: { readonly of: keyof typeof tones }): JSX.Element {
  return <b class={tones[of]}>{texts()[of]}</b>;
}
