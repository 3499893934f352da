#!/usr/bin/env node
// The demo's entry point. It parses the options, runs either the demo or a development cluster,
// handles signals and sets the exit code.

import { once } from "node:events";
import util from "node:util";
import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { exitIfRuntimeUnsupported } from "@quorate/contracts/internal";
import { runInteractive } from "./interactive.ts";
import { type DemoOptions, describeCluster, parseOptions, usage } from "./options.ts";
import { type OpenPage, openPage } from "./page.ts";
import { describeVerdict } from "./proof.ts";
import { shownEvents } from "./screen.ts";
import { serve } from "./serve.ts";
import { Session } from "./session.ts";
import { reportOf, runUnattended } from "./unattended.ts";

const usageExitCode = 2;

exitIfRuntimeUnsupported(process);

const stopped = new AbortController();
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
  process.on(signal, () => {
    // A second Ctrl-C exits immediately, leaving an exit handler to kill the child processes. A
    // second SIGTERM doesn't, because one signal can arrive twice: directly, and forwarded by a
    // parent process.
    if (stopped.signal.aborted && signal === "SIGINT") {
      process.exit(util.convertProcessSignalToExitCode(signal));
    }
    process.exitCode = util.convertProcessSignalToExitCode(signal);
    stopped.abort(new Error(`stopped by ${signal}`));
  });
}

const exitCode = await main();
process.exit(process.exitCode ?? exitCode);

async function main(): Promise<number> {
  try {
    const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
    const demo = parseOptions(process.argv.slice(2), isTerminal);
    if (demo === undefined) {
      console.log(usage);
      return 0;
    }
    if (demo.serve !== undefined) {
      await serve(demo, demo.serve, stopped.signal);
      // A signal is the normal way to stop `--serve`, so exit with 0. Otherwise npm would report a
      // failure.
      process.exitCode = 0;
      return 0;
    }
    return await run(demo);
  } catch (error) {
    const hint = error instanceof QuorateError ? ` ${error.hint}` : "";
    console.error(`demo: ${messageOf(error)}${hint}`);
    return codeOf(error) === "QUORATE_OPTIONS_INVALID" ? usageExitCode : 1;
  }
}

/**
 * Runs the demo and returns its exit code. Unattended runs log to stderr so that stdout only
 * contains the JSON report.
 */
async function run(demo: DemoOptions): Promise<number> {
  const { signal } = stopped;
  const print = demo.once ? console.error : console.log;
  const events: string[] = [];
  const keep = (line: string): void => {
    events.push(line);
    if (events.length > shownEvents) events.shift();
  };
  const show = demo.once ? print : keep;
  const log = { write: (line: string) => show(withTime(line)) };
  const title = describeCluster(demo);
  print(withTime(`starting ${title} in a temporary directory`));
  const onFailure = (message: string): void => stopped.abort(new Error(message));
  const session = await orStopped(Session.start({ demo, log, signal, onFailure }));
  let page: OpenPage | undefined;
  try {
    if (demo.page) page = await openPage(session, title);
    if (demo.once && page !== undefined) print(`Dashboard  ${page.url}`);
    const verdict = await orStopped(
      demo.once
        ? runUnattended(session, demo)
        : runInteractive({ session, demo, events, page: page?.url ?? "", signal }),
    );
    for (const line of describeVerdict(verdict, demo.nodes)) print(line);
    if (demo.once) console.log(JSON.stringify(reportOf(demo, verdict, session.failoversMs)));
    return verdict.holds ? 0 : 1;
  } finally {
    await page?.close();
    await session.close();
  }
}

/** Resolves with the result of `work`, or rejects as soon as the demo is stopped. */
async function orStopped<Result>(work: Promise<Result>): Promise<Result> {
  const { signal } = stopped;
  const stopping = signal.aborted ? Promise.resolve() : once(signal, "abort");
  return Promise.race([work, stopping.then(() => Promise.reject(signal.reason))]);
}

/** Prefixes a line with the local time, such as `12:34:56.789`. */
function withTime(line: string): string {
  const now = new Date();
  return `${now.toTimeString().slice(0, 8)}${now.toISOString().slice(19, 23)}  ${line}`;
}
