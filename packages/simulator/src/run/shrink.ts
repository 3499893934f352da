// Shrinks a failed run by removing individual faults, whole kinds of fault and clients, for as long
// as the run still violates the same property.

import { faultKinds, isRate, noFaults, strengths } from "../faults/fault-options.ts";
import type { Settings } from "../options/options.ts";

type Scripted = Settings & Required<Pick<Settings, "script">>;

type Search = {
  /**
   * Runs a simulation with these settings, and returns true if it violates the same property as the
   * original run.
   */
  readonly fails: (settings: Settings) => Promise<boolean>;
  readonly maxRuns: number;
};

/** Returns the smallest settings found that still fail, using at most `maxRuns` runs. */
export async function shrink(failed: Scripted, { fails, maxRuns }: Search): Promise<Settings> {
  let best = failed;
  let runs = 0;
  /** Tries a change to the settings, and keeps it if the run still fails. */
  const attempt = async (change: Partial<Scripted>): Promise<boolean> => {
    if (runs >= maxRuns) return false;
    runs += 1;
    const stillFails = await fails({ ...best, ...change });
    if (stillFails) best = { ...best, ...change };
    return stillFails;
  };
  /**
   * Tries removing each half of the script, then each quarter, and so on down to single actions.
   */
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

  // First replace the random faults with the recorded script. There's no point in shortening the
  // script unless it reproduces the failure.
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
  if (best.stall !== false) await attempt({ stall: false });
  if (best.revertsLeader === true) await attempt({ revertsLeader: false });
  if (best.leaseReaders > 0) await attempt({ leaseReaders: 0 });
  if (best.forwardsProposals) await attempt({ forwardsProposals: false });
  if (best.mixedSettings) await attempt({ mixedSettings: false });
  if (best.startsAlone) await attempt({ startsAlone: false });
  if (best.changingLists) await attempt({ changingLists: false });
  if (best.snapshots !== false) await attempt({ snapshots: false });
  await shortenScript();
  return best;
}
