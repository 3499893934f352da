// Describes kinds of faults, for the form and for the scenario.

import type { FaultKind, FaultOptions } from "@quorate/simulator";

/**
 * The label of each kind of fault, grouped by what the fault affects. `upgrade` is missing, because
 * the page has only one version of the code.
 */
export const faultGroups: Readonly<Record<string, Partial<Readonly<Record<FaultKind, string>>>>> = {
  Messages: {
    loss: "lost",
    duplicate: "duplicated",
    replay: "replayed",
    delay: "delayed",
    hold: "held until the receiver changes",
  },
  Links: {
    partition: "partition",
    isolate: "one node cut off",
    oneWay: "one way only",
    bridge: "two groups share a node",
    flap: "up and down",
    slowLink: "slow",
  },
  Processes: {
    crash: "crash",
    crashMidTurn: "crash in the middle of a step",
    crashAll: "all crash at once",
    pause: "pause",
    suspend: "machine suspended",
    applyError: "state machine throws",
    wrongCluster: "wrong cluster name",
  },
  Operator: { transfer: "leadership transfer", membership: "membership changes" },
  Time: {
    clockDrift: "clocks drift apart",
    slowLoop: "slow event loop",
    slowApply: "slow state machine",
    slowInstall: "slow install of a snapshot",
  },
  Disks: {
    slowFlush: "slow flush",
    lateReport: "late reports",
    diskStall: "stall",
    diskError: "error",
    diskFull: "full",
    bitRot: "bit rot",
    misdirectedWrite: "misdirected write",
    lostSnapshot: "snapshot gone",
    wipe: "lost",
    oldCopy: "older copy",
    foreignStore: "of another cluster",
    clonedStore: "of another node",
    revert: "reverted with memory",
    wipeInitialVoters: "all initial voters lost",
    recover: "recovered as a new cluster",
  },
};

/**
 * Describes the faults that are injected at random throughout a run. The script does not list them.
 */
export function ambientFaults(faults: FaultOptions): readonly string[] {
  const { loss, duplicate, replay, delay, clockDrift, slowLoop, slowFlush, lateReport } = faults;
  const { slowApply, slowInstall } = faults;
  const descriptions: readonly (readonly [strength: number, text: string])[] = [
    [loss, `${percent(loss)} of messages lost`],
    [duplicate, `${percent(duplicate)} duplicated`],
    [replay, `${percent(replay)} replayed`],
    [delay, `${percent(delay)} delayed`],
    [clockDrift, `clocks up to ${percent(clockDrift)} off`],
    [slowLoop, `event loops up to ${slowLoop} ms late`],
    [slowApply, `${percent(slowApply)} of batches are applied slowly`],
    [slowInstall, `${percent(slowInstall)} of snapshots are installed slowly`],
    [slowFlush, `${percent(slowFlush)} of disk flushes slow`],
    [lateReport, `${percent(lateReport)} reported late`],
  ];
  return descriptions.filter(([strength]) => strength > 0).map(([, text]) => text);
}

function percent(share: number): string {
  return `${Number((share * 100).toPrecision(2))} %`;
}
