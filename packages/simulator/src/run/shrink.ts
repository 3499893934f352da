// Shrinks a failed run: removes faults, kinds of faults and clients as long as the same property is violated.

import { faultKinds, isRate, noFaults, strengths } from "../faults/fault-options.ts";
import type { Settings } from "../options/options.ts";

type Scripted = Settings & Required<Pick<Settings, "script">>;

/** Tries smaller settings in at most `maxRuns` runs, and returns the smallest ones that still fail in the same way. */
export async function shrink(
  failed: Scripted,
  {
    fails,
    maxRuns,
  }: { readonly fails: (settings: Settings) => Promise<boolean>; readonly maxRuns: number },
): Promise<Settings> {
  let best = failed;
  let runs = 0;
  /** Keeps a change if the run still fails with it. */
  const attempt = async (change: Partial<Scripted>): Promise<boolean> => {
    const stillFails = runs++ < maxRuns && (await fails({ ...best, ...change }));
    if (stillFails) best = { ...best, ...change };
    return stillFails;
  };
  /** Leaves out a half of the script, then quarters, down to single actions. */
  const shortenScript = async (): Promise<void> => {
    for (
      let size = Math.ceil(best.script.length / 2);
      size >= 1;
      size = size === 1 ? 0 : Math.ceil(size / 2)
    ) {
      for (let from = 0; from < best.script.length; ) {
        if (!(await attempt({ script: best.script.toSpliced(from, size) }))) from += size;
      }
    }
  };

  // The script replaces the rates of faults. It must reproduce the failure before anything is removed.
  if (!(await attempt({ faults: strengths((kind) => (isRate(kind) ? 0 : failed.faults[kind])) })))
    return failed;
  await attempt({ script: [] });
  await attempt({ faults: noFaults });
  await shortenScript();
  for (const kind of faultKinds)
    if (best.faults[kind] > 0) await attempt({ faults: { ...best.faults, [kind]: 0 } });
  for (const clients of [0, 1, 2])
    if (clients < best.clients && (await attempt({ clients }))) break;
  if (best.lastingDelay !== false) await attempt({ lastingDelay: false });
  if (best.mixedSettings) await attempt({ mixedSettings: false });
  if (best.startsAlone) await attempt({ startsAlone: false });
  if (best.changingLists) await attempt({ changingLists: false });
  if (best.snapshots !== false) await attempt({ snapshots: false });
  await shortenScript();
  return best;
}
