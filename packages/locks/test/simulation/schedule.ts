// The workload for jobs: three instances run a job every minute, and one fault occurs every ten
// minutes. The faults come from a script, so the check can determine whether a fault explains an
// incomplete run.

import {
  type Action,
  type LinkName,
  simulateApplication,
  type TimedAction,
} from "@quorate/simulator";
import { type IncompleteRun, locks } from "../../src/index.ts";
import { oncePer } from "../../src/schedulers/interval.ts";
import { definition } from "../../src/state/definition.ts";
import type { Member } from "./holders.ts";

const MINUTE_MS = 60_000;
const OUTAGE_MS = 3 * MINUTE_MS;
const ids = ["n1", "n2", "n3"];

/** One fault. Its `victims` die, or have no majority for `forMs`. */
type Episode = {
  readonly action: TimedAction;
  readonly victims: readonly string[];
  readonly forMs: number;
};
type Run = { readonly owner: string; isComplete: boolean };

/** Rejects if a due time starts twice, or if an incomplete run is not reported or has no cause. */
export async function simulateSchedule({ seed, hours }: { seed: number; hours: number }) {
  const episodes = Array.from({ length: 6 * hours }, (_, position) => episodeAt(position, seed));
  const runs = new Map<number, Run>();
  const reports: IncompleteRun[] = [];
  let epoch = 0;
  const main = async ({ node, clock, random, sleep, trueMs, isRunning, report }: Member) => {
    epoch = clock.wallTime() - trueMs();
    const options = {
      name: "job",
      everyMs: MINUTE_MS,
      ttlMs: MINUTE_MS,
      onError: () => {},
      onIncomplete: (run: IncompleteRun) => void reports.push(run),
    };
    const guard = oncePer(locks(node, { clock }), options, async ({ dueAt, signal }) => {
      if (runs.has(dueAt)) report("one start", `${node.id} starts ${dueAt} again`);
      const run = { owner: node.id, isComplete: false };
      runs.set(dueAt, run);
      await sleep(random() * 50_000);
      run.isComplete = isRunning() && !signal.aborted;
    });
    for (;;) {
      await sleep(MINUTE_MS - (clock.wallTime() % MINUTE_MS));
      void guard();
    }
  };
  await simulateApplication({
    seed,
    stretch: 50,
    durationMs: (60 * hours + 5) * MINUTE_MS,
    faults: { duplicate: 0.01, clockDrift: 0.001 },
    script: episodes.map(({ action }) => action),
    raft: { heartbeatMs: 2000, electionTimeoutMs: [6000, 9000] },
    snapshots: { everyEntries: 200, retainEntries: 20 },
    wallClockErrorMs: 500,
    state: { locks: definition },
    main,
  });
  const counts = { complete: 0, interrupted: 0, missed: 0 };
  const firstDueAt = Math.ceil(epoch / MINUTE_MS) * MINUTE_MS;
  for (let dueAt = firstDueAt; dueAt < firstDueAt + 60 * hours * MINUTE_MS; dueAt += MINUTE_MS) {
    const report = reports.find(
      (run) =>
        run.dueAt === dueAt || (run.reason === "missed" && run.after < dueAt && dueAt < run.dueAt),
    );
    const episode = episodes.find(
      ({ action, forMs }) =>
        action.atMs < dueAt - epoch + MINUTE_MS && dueAt - epoch < action.atMs + forMs,
    );
    const details = { run: runs.get(dueAt), report, episode };
    if (!isExplained(details)) {
      throw new Error(`seed ${seed}, due at ${dueAt - epoch} ms: ${JSON.stringify(details)}`);
    }
    counts[report?.reason ?? "complete"] += 1;
  }
  return counts;
}

function isExplained({
  run,
  report,
  episode,
}: {
  run: Run | undefined;
  report: IncompleteRun | undefined;
  episode: Episode | undefined;
}): boolean {
  if (report === undefined) return run?.isComplete === true;
  const { victims = [] } = episode ?? {};
  return report.reason === "missed"
    ? run === undefined && victims.length === ids.length
    : victims.includes(report.owner);
}

function episodeAt(position: number, seed: number): Episode {
  const node = `n${1 + ((position + seed) % 3)}`;
  const links = ids.flatMap((from) =>
    ids.filter((to) => to !== from).map((to): LinkName => `${from}>${to}`),
  );
  const kinds: readonly (readonly [Action, readonly string[], number])[] = [
    [{ fault: "crash", node, downMs: 20_000 }, [node], 1000],
    [{ fault: "wipe", node, downMs: 20_000 }, [node], 1000],
    [{ fault: "transfer", node }, [], 0],
    [{ fault: "pause", node, forMs: 10_000 }, [], 0],
    [{ fault: "suspend", node, forMs: OUTAGE_MS }, [node], OUTAGE_MS],
    [
      { fault: "isolate", links: links.filter((link) => link.includes(node)), forMs: OUTAGE_MS },
      [node],
      OUTAGE_MS,
    ],
    [{ fault: "partition", links, forMs: OUTAGE_MS }, ids, OUTAGE_MS],
    [{ fault: "crashAll", downMs: { n1: 20_000, n2: 20_000, n3: 20_000 } }, ids, 21_000],
  ];
  const [action, victims, forMs] = kinds[position % kinds.length] as (typeof kinds)[number];
  const atMs = (10 * position + 4) * MINUTE_MS + (((position + seed) * 37_123) % MINUTE_MS);
  return { action: { ...action, atMs }, victims, forMs };
}
