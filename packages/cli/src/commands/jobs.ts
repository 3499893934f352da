// Implements `jobs list`, `jobs show` and `jobs reset`, which manage jobs scheduled with
// @quorate/locks.

import type { IncompleteRun, ListedJob, Locks } from "@quorate/locks";
import type { Cli } from "../program/cli.ts";
import { openLocks } from "../lock/session.ts";
import { addClusterOptions } from "../program/options.ts";
import { tableText } from "../program/table.ts";
import { quoteName } from "../program/terminal.ts";

export function addJobCommands(cli: Cli): void {
  const group = cli.program.command("jobs").description("inspect and reset scheduled jobs");
  addClusterOptions(group.command("list [prefix]"))
    .description("list the jobs that have started at least once")
    .action(async (prefix: string = "") => {
      await using session = await openLocks(cli);
      const jobs: ListedJob[] = [];
      let after: string | undefined;
      do {
        const page = await session.locks.listJobs({ prefix, after, limit: 1000 });
        jobs.push(...page.jobs);
        after = page.next;
      } while (after !== undefined);
      const head = ["JOB", "STATE", "LAST RUN", "LATEST DUE TIME", "RUNS ON", "INCOMPLETE"];
      const rows = jobs.map((job) => rowOf(cli, job));
      cli.report({ jobs }, await tableText(head, rows));
    });

  addClusterOptions(group.command("show <name>"))
    .description("show a job's latest due time, its last run, and any active or incomplete runs")
    .action(async (name: string) => {
      await using session = await openLocks(cli);
      const job = await session.locks.inspectJob(name);
      cli.report({ job: job ?? null }, describeJob(job));
    });

  addClusterOptions(group.command("reset <name>"))
    .description("unblock a job whose latest due time is in the future because a clock was wrong")
    .action(async (name: string) => {
      await using session = await openLocks(cli);
      const wasBlocked = await cli.change(() => session.locks.resetJob(name));
      cli.report({ name, wasBlocked }, wasBlocked ? "reset\n" : "not blocked\n");
    });
}

function rowOf(cli: Cli, { name, state, lastRun, latestDueAt, running, incomplete }: ListedJob) {
  const owners = running.map(({ owner }) => cli.nameOf(owner)).join(", ");
  return [
    name,
    state,
    lastRun?.status,
    dateText(latestDueAt),
    owners || undefined,
    incomplete.length,
  ];
}

function describeJob(job: Awaited<ReturnType<Locks["inspectJob"]>>): string {
  if (job === undefined) return "never started\n";
  const lines = [
    `latest       ${dateText(job.latestDueAt)}`,
    ...describeLastRun(job.lastRun),
    ...job.running.map(({ dueAt, owner }) => `running      ${dateText(dueAt)} ${quoteName(owner)}`),
    ...job.incomplete.map(describeIncomplete),
  ];
  if (job.blockedForMs !== undefined) {
    lines.push(
      "blocked      The latest due time is in the future, so runs due before then won't start.",
      "             Fix the clocks, then run `quorate jobs reset`.",
    );
  }
  return `${lines.join("\n")}\n`;
}

function describeLastRun(run: ListedJob["lastRun"]): readonly string[] {
  if (run === undefined) return [];
  const line = `${run.status.padEnd(12)} ${dateText(run.dueAt)} ${quoteName(run.owner)}`;
  if (run.status === "succeeded") return [line];
  return [line, "             See that node's output for the error."];
}

function describeIncomplete(run: IncompleteRun): string {
  return run.reason === "missed"
    ? `missed       after ${dateText(run.after)} until ${dateText(run.dueAt)}`
    : `interrupted  ${dateText(run.dueAt)} ${quoteName(run.owner)}`;
}

function dateText(timeMs: number): string {
  return new Date(timeMs).toISOString();
}
