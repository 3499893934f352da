// Defines the log storage workload for crash tests: the calls that a child process makes before
// it's killed.

import type { LogStorage } from "@quorate/contracts";
import type { OpenStore, Script } from "../child/protocol.ts";
import type { Scripts } from "../child/trials.ts";
import { loadOrClose, range, SeededRandom } from "../harness.ts";
import {
  append,
  callStorage,
  compact,
  entries,
  entry,
  initialise,
  metadata,
  type StorageCall,
  truncate,
  vote,
} from "./calls.ts";
import { compareLoaded, LogModel } from "./model.ts";

export async function openLog(store: LogStorage): Promise<OpenStore<StorageCall>> {
  const loaded = await loadOrClose(store, () => store.load());
  return {
    make: (call) => callStorage(store, call),
    assertHolds: (calls) => compareLoaded({ store, loaded, model: new LogModel(calls) }),
    probe: () => store.write({ entries: [] }),
    close: () => store.close(),
  };
}

export function logScripts(): Scripts<StorageCall> {
  const replacement = [entry(3, 3, "n1,n2", "configuration"), entry(4, 3, "four")];
  // Use random data so that the write exceeds the file size limit even if the database compresses
  // its files.
  const large = { ...entry(22, 5, "large"), data: new SeededRandom(1).bytes(600_000) };
  const short: Script<StorageCall> = [
    [initialise],
    [vote(1, undefined)],
    [vote(1, "n2")],
    [append(entries([1, 5], 1))],
    [metadata("the first note")],
    [append(replacement, { hardState: { term: 3, votedFor: "n3" }, truncateFrom: 3 })],
    [append(entries([5, 6], 3)), vote(4, "n1", entries([7, 8], 4)), append(entries([9, 9], 4))],
    [compact(2, 1)],
    "restart",
    [truncate(8)],
    [metadata("the second note")],
    [compact(20, 4)],
    [vote(5, "n2", [entry(21, 5)])],
  ];
  return { short, continuation: [[append([large])], ...range(1, 60).flatMap(roundOf)] };
}

/**
 * Every call in a round modifies many records, which makes it more likely that a random kill will
 * land partway through one.
 */
function roundOf(round: number): Script<StorageCall> {
  const first = 13 + 10 * round;
  const term = 4 + 2 * round;
  const hardState = { term: term + 1, votedFor: "n3" };
  return [
    [vote(term, "n1", entries([first, first + 9], term))],
    [append(entries([first + 2, first + 9], term + 1), { hardState, truncateFrom: first + 2 })],
    [compact(first + 1, term)],
  ];
}
