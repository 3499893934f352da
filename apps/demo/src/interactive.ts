// The interactive demo: press keys to inject faults, and watch the cluster recover.

import { actionsOf, keysHelp } from "./actions.ts";
import { listenForKeys } from "./keys.ts";
import type { DemoOptions } from "./options.ts";
import type { Verdict } from "./proof.ts";
import { Screen } from "./screen.ts";
import type { Session } from "./session.ts";
import { delay } from "./wait.ts";

const redrawEveryMs = 200;

/** Runs until `q` is pressed or the page ends the run, then proves. */
export async function runInteractive(options: {
  readonly session: Session;
  readonly demo: DemoOptions;
  /** The latest lines of the story. */
  readonly events: readonly string[];
  /** The address of the page. */
  readonly page: string;
  readonly signal: AbortSignal;
}): Promise<Verdict> {
  const { session, demo, events, page, signal } = options;
  const { cluster, ledger, recorder, story } = session;
  const stopListening = listenForKeys(process.stdin, (key) => {
    const action = actionsOf(session).find((each) => each.key === key);
    if (key === "\u0003") process.emit("SIGINT");
    else if (action !== undefined) void action.run();
    else if ("kphsr".includes(key)) story.tell(`the key ${key} has no effect now`);
  });
  session.startLoad();
  const screen = new Screen(process.stdout);
  while (!signal.aborted && !session.ending.signal.aborted) {
    screen.draw({
      title: `quorate demo  ${demo.nodes} nodes, ${demo.transport}, ${demo.storage} storage in a temporary directory, ${demo.network} network`,
      rows: cluster.members.map(({ id, url }) => ({ id, url, condition: session.conditionOf(id) })),
      statuses: recorder.statuses,
      acknowledged: ledger.acknowledged,
      perSecond: ledger.acknowledgedSince(performance.now() - 1000),
      underWay: ledger.open.length,
      events,
      keys: keysHelp,
      page,
    });
    await delay(redrawEveryMs);
  }
  stopListening();
  signal.throwIfAborted();
  console.log("\nproving: ending the load and reading every acknowledged write from each replica …\n");
  return session.prove();
}
