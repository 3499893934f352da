// Shrinks a failed run: removes faults, kinds of faults and clients as long as the same property is
// violated.

import { faultKinds, isRate, noFaults, strengths } from "../faults/fault-options.ts";
import type { Settings } from "../options/options.ts";

type Scripted = Settings & Required<Pick<Settings, "script">>;

type Search = {
  /** Runs the settings, and returns true if they violate the same property. */
  readonly fails: (settings: Settings) => Promise<boolean>;
  readonly maxRuns: number;
};

/** Tries smaller settings in at most `maxRuns` runs. Returns the smallest that still fail. */
export async function shrink(failed: Scripted, { fails, maxRuns }: Search): Promise<Settings> {
  let best = failed;
  let runs = 0;
  /** Keeps a change if the run still fails with it. */
  const attempt = async (change: Partial<Scripted>): Promise<boolean> => {
    if (runs >= maxRuns) return false;
    runs += 1;
    const stillFails = await fails({ ...best, ...change });
    if (stillFails) best = { ...best, ...change };
    return stillFails;
  };
  /** Tries to remove each half of the script, then each quarter, down to single actions. */
  const shortenScript = async (): Promise<void> => {
    let size = best.script.length;
    do {
      size = Math.ceil(size / 2);
      let from = 0;
      while (from < best.script.length) {
        const isRemoved = await attempt({ script: best.script.toSpliced(from, size) });
        if (!isRemoved) from += size;
      }
    } while (size > 1);
  };

  // The script replaces the random faults. It must reproduce the failure before it is shortened.
  const withoutRates = strengths((kind) => (isRate(kind) ? 0 : failed.faults[kind]));
  const isReproduced = await attempt({ faults: withoutRates });
  if (!isReproduced) return failed;
  await attempt({ script: [] });
  await attempt({ faults: noFaults });
  await shortenScript();
  for (const kind of faultKinds) {
    if (best.faults[kind] > 0) await attempt({ faults: { ...best.faults, [kind]: 0 } });
  }
  for (const clients of [0, 1, 2]) {
    if (clients < best.clients && (await attempt({ clients }))) break;
  }
  if (best.lastingDelay !== false) await attempt({ lastingDelay: false });
  if (best.leaseReaders > 0) await attempt({ leaseReaders: 0 });
  if (best.forwardsProposals) await attempt({ forwardsProposals: false });
  if (best.mixedSettings) await attempt({ mixedSettings: false });
  if (best.startsAlone) await attempt({ startsAlone: false });
  if (best.changingLists) await attempt({ changingLists: false });
  if (best.snapshots !== false) await attempt({ snapshots: false });
  await shortenScript();
  return best;
}
