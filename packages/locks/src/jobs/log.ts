// Default `onError` and `onIncomplete` handlers. They use the logger on a node, and the console on
// a client.

import { messageOf } from "@quorate/contracts";
import { describeThrown, oneLine } from "@quorate/contracts/internal";
import type { InternalCaller } from "../caller.ts";
import type { IncompleteRun } from "../state/jobs.ts";

type NamedRun = IncompleteRun & { readonly name: string };
type JobLog = {
  readonly onError: (error: unknown) => void;
  readonly onIncomplete: (run: NamedRun) => void;
};

export function jobLogOf({ monitor }: InternalCaller): JobLog {
  const logger = monitor?.logger;
  if (logger === undefined) {
    return {
      onError: (error) => console.error(describeThrown(error)),
      onIncomplete: (run) => console.warn(oneLine(describeIncomplete(run))),
    };
  }
  return {
    onError: (err) => logger.error({ err }, `job failed: ${messageOf(err)}`),
    onIncomplete: (run) => logger.warn({ run }, describeIncomplete(run)),
  };
}

function describeIncomplete(run: NamedRun): string {
  const dueAt = new Date(run.dueAt).toISOString();
  if (run.reason === "interrupted") {
    return `job "${run.name}": the run scheduled for ${dueAt} was interrupted`;
  }
  const after = new Date(run.after).toISOString();
  return (
    `job "${run.name}": missed every run scheduled after ` +
    `${after}, up to and including ${dueAt}`
  );
}
