// The interactive demo, where you press keys to inject faults and watch the cluster recover.

import { setTimeout as delay } from "node:timers/promises";
import { actionsOf, keysHelp } from "./actions.ts";
import { type DemoOptions, describeCluster } from "./options.ts";
import type { Verdict } from "./proof.ts";
import { draw } from "./screen.ts";
import type { Session } from "./session.ts";

const redrawEveryMs = 200;

/**
 * Runs until the user presses `q` or stops the run from the dashboard, then verifies the replicas.
 */
export async function runInteractive(options: {
  readonly session: Session;
  readonly demo: DemoOptions;
  /** The most recent log lines. The caller keeps this array up to date. */
  readonly events: readonly string[];
  /** The dashboard's URL. */
  readonly page: string;
  readonly signal: AbortSignal;
}): Promise<Verdict> {
  const { session, demo, events, page, signal } = options;
  const { cluster, ledger, recorder } = session;
  const onKeys = (data: Buffer): void => {
    for (const key of data.toString()) press(session, key);
  };
  process.stdin.setRawMode(true).on("data", onKeys).resume();
  session.startLoad();
  const setUp = `${describeCluster(demo)} in a temporary directory`;
  const title = `quorate demo  ${setUp}, ${demo.network} network`;
  let drawnLines = 0;
  while (!signal.aborted && !session.ending.signal.aborted) {
    const picture = {
      title,
      rows: cluster.members.map(({ id, url }) => ({ id, url, condition: session.conditionOf(id) })),
      statuses: recorder.statuses,
      acknowledged: ledger.acknowledged,
      perSecond: ledger.acknowledgedSince(performance.now() - 1000),
      inFlight: ledger.open.length,
      events,
      keys: keysHelp,
      page,
    };
    drawnLines = draw(process.stdout, picture, drawnLines);
    await delay(redrawEveryMs);
  }
  process.stdin.off("data", onKeys).setRawMode(false).pause();
  signal.throwIfAborted();
  console.log(
    "\nverifying: stopping the load and reading every acknowledged write from each replica …\n",
  );
  return session.prove();
}

function press(session: Session, key: string): void {
  const action = actionsOf(session).find((each) => each.key === key);
  // In raw mode, Ctrl-C arrives as a keystroke instead of raising SIGINT.
  if (key === "\u0003") process.emit("SIGINT");
  else if (action !== undefined) void action.run();
  else if ("kphsr".includes(key)) session.log.write(`the "${key}" key has no effect right now`);
}
