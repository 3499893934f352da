// The deploys and accidents that `simulateDeploys` chooses from. Each step stays within the limits
// documented in docs/deploy/application.md, but is otherwise unconstrained.

import type { Disk } from "../ports/disk.ts";
import type { Instance } from "./instance.ts";
import type { Site } from "./site.ts";

type Step = {
  readonly run: (site: Site) => Promise<void>;
  /** If omitted, the step is always possible. */
  readonly isPossible?: (site: Site) => boolean;
};

/** The steps that can run after the initial startup. */
export type StepName =
  | "surge"
  | "stopFirst"
  | "blueGreen"
  | "changeVoters"
  | "scaleOutAndIn"
  | "crashes"
  | "lateReturn"
  | "restartAll"
  | "partition"
  | "splitBroker"
  | "brokerOutage"
  | "clonedVolumes"
  | "ranAlone"
  | "missingVolumes";

const hasSpareVoter = (site: Site): boolean => site.voters >= 3;
const survivesOneLoss = (site: Site): boolean => site.voters >= 2;
const hasBroker = (site: Site): boolean => site.broker !== undefined;

export const steps: Readonly<Record<StepName, Step>> = {
  surge: { run: surge },
  stopFirst: { run: stopFirst, isPossible: survivesOneLoss },
  blueGreen: { run: blueGreen },
  changeVoters: { run: changeVoters },
  scaleOutAndIn: { run: scaleOutAndIn },
  crashes: { run: crashes, isPossible: survivesOneLoss },
  lateReturn: { run: lateReturn, isPossible: survivesOneLoss },
  restartAll: { run: restartAll },
  partition: { run: partition, isPossible: (site) => !hasBroker(site) },
  splitBroker: { run: splitBroker, isPossible: hasBroker },
  brokerOutage: { run: brokerOutage, isPossible: hasBroker },
  clonedVolumes: { run: clonedVolumes },
  ranAlone: { run: ranAlone },
  missingVolumes: { run: missingVolumes, isPossible: hasSpareVoter },
};

/**
 * Starts enough instances to form one cluster, or sometimes two. One instance may crash during
 * startup.
 */
export async function firstStart(site: Site): Promise<void> {
  const { random } = site;
  const spares = site.voters < 5 && random.chance(0.4) ? site.voters + random.integer(3) : 0;
  const maxGapMs = random.pick([0, 100, 1000]);
  for (let count = 0; count < site.voters + spares; count += 1) {
    site.start();
    await site.sleep(random.between(0, maxGapMs));
  }
  if (hasBroker(site) && spares > 0 && maxGapMs === 0) {
    await splitBriefly(site);
  } else if (hasBroker(site) && random.chance(0.5)) {
    await splitFirstStart(site);
  } else if (hasSpareVoter(site) && random.chance(0.5)) {
    await (random.chance(0.5) ? site.sleep(random.between(0, 10_000)) : untilElection(site));
    await replaceCrashed(site);
  }
  await site.untilReady();
  await stopSpares(site);
}

/**
 * Partitions the broker before or during the first election. At most one side has enough instances
 * to bootstrap.
 */
async function splitFirstStart(site: Site): Promise<void> {
  const { random } = site;
  if (random.chance(0.5)) await untilElection(site);
  const cutOff = site.pick(random.integer(site.voters));
  site.network.cutOff(cutOff.map(({ options }) => options.address));
  await site.sleep(random.between(1000, 35_000));
  site.network.cutOff([]);
}

/**
 * Partitions the broker so that both sides have enough instances to bootstrap, but heals it before
 * their initial wait is over.
 */
async function splitBriefly(site: Site): Promise<void> {
  site.network.cutOff(site.pick(site.voters).map(({ options }) => options.address));
  await site.sleep(site.random.between(1000, 3000));
  site.network.cutOff([]);
}

/**
 * Waits for the first election to start, since a crash during those few milliseconds is the hardest
 * case to handle.
 */
async function untilElection(site: Site): Promise<void> {
  const hasTerm = ({ node }: Instance): boolean => (node?.raft.currentStatus().term ?? 0) > 0;
  const deadlineMs = site.world.nowMs + 15_000;
  while (!site.wanted.some(hasTerm) && site.world.nowMs < deadlineMs) await site.sleep(2);
}

/** Performs a rolling deploy that starts each new instance before stopping an old one. */
async function surge(site: Site, old: readonly Instance[] = site.pick(site.wanted.length)) {
  // Don't always wait, because Kubernetes doesn't wait for a terminating pod to exit.
  const waitsForExit = site.random.chance(0.5);
  for (const instance of old) {
    await site.untilReady([site.start()]);
    instance.terminate();
    if (waitsForExit) await site.untilExited();
  }
}

/**
 * Performs a rolling deploy that stops each old instance before starting its replacement, which may
 * inherit the old volume.
 */
async function stopFirst(site: Site): Promise<void> {
  const keepsVolumes = site.random.chance(0.5);
  for (const instance of site.pick(site.wanted.length)) {
    instance.terminate();
    await site.untilExited();
    await site.untilReady([site.start(keepsVolumes ? instance.options.disk : undefined)]);
  }
}

async function blueGreen(site: Site): Promise<void> {
  const blue = site.wanted;
  await site.untilReady(site.startMany(blue.length));
  for (const instance of blue) instance.terminate();
}

/**
 * Changes `voters` from 1 to 3, from 3 to 5 or 1, or from 5 to 3. A two-node cluster switches
 * between 2 and 3 instead. Surplus instances are only stopped once every instance has the new
 * value.
 */
async function changeVoters(site: Site): Promise<void> {
  const old = site.wanted;
  const afterThree = site.bucket === undefined ? [5, 5, 1] : [2];
  site.voters = site.voters === 3 ? site.random.pick(afterThree) : 3;
  await site.untilReady(site.startMany(Math.max(0, site.voters - old.length)));
  await surge(site, old);
  await site.untilExited();
  await stopSpares(site);
}

async function scaleOutAndIn(site: Site): Promise<void> {
  await site.untilReady(site.startMany(1 + site.random.integer(3)));
  await stopSpares(site);
}

/**
 * Crashes several instances one after another, replacing each with an empty instance without
 * waiting for readiness probes.
 */
async function crashes(site: Site): Promise<void> {
  for (let count = 2 + site.random.integer(3); count > 0; count -= 1) {
    await replaceCrashed(site);
    await site.sleep(site.random.between(6000, 15_000));
  }
}

/** Brings back an old volume after every node it knows about has been replaced. */
async function lateReturn(site: Site): Promise<void> {
  const crashed = await replaceCrashed(site);
  await site.untilReady();
  await site.random.pick([surge, blueGreen])(site);
  await site.untilExited();
  await site.sleep(site.random.pick([0, 35_000]));
  await site.untilReady([site.start(crashed?.options.disk)]);
  await stopSpares(site);
}

/**
 * Stops every instance, then restarts them all at new addresses. One volume may be lost in the
 * process.
 */
async function restartAll(site: Site): Promise<void> {
  const { random } = site;
  const old = site.pick(site.wanted.length);
  const isOrderly = random.chance(0.5);
  const lost = hasSpareVoter(site) && random.chance(0.5) ? old[0] : undefined;
  for (const instance of old) {
    if (isOrderly) instance.terminate();
    else instance.crash();
  }
  await site.untilExited();
  for (const instance of old) {
    await site.sleep(random.between(0, 1000));
    site.start(instance === lost ? undefined : instance.options.disk);
  }
}

/**
 * Partitions off a minority of the old instances, and starts enough new ones on their side to form
 * another cluster.
 */
async function partition(site: Site): Promise<void> {
  const { random, network, dns } = site;
  const minority = site.pick(hasSpareVoter(site) ? random.integer(2) : 0);
  const cutOff = [...minority, ...site.startMany(site.voters)];
  network.cutOff(cutOff.map(({ options }) => options.address));
  // Only hide the other side from DNS once bootstrapping is no longer allowed. Otherwise the new
  // instances would bootstrap a second cluster.
  if (!site.mayBootstrap && random.chance(0.5)) {
    dns.hides = (asker, address) => network.isCut(asker, address);
  }
  await site.sleep(random.between(10_000, 35_000));
  dns.hides = () => false;
  network.cutOff([]);
  await site.untilReady();
  await untilAllWrite(site);
  await stopSpares(site);
}

/** Partitions the broker, putting new instances and a minority of the old ones on the far side. */
async function splitBroker(site: Site): Promise<void> {
  const { random, network } = site;
  const minority = site.pick(hasSpareVoter(site) ? random.integer(2) : 0);
  // While bootstrapping is allowed, a group of `voters` instances that can't find any data would
  // bootstrap a second cluster, so start fewer in that case.
  const findsData = minority.length > 0;
  const count = site.mayBootstrap && !findsData ? site.voters - 1 - minority.length : site.voters;
  const cutOff = [...minority, ...site.startMany(count)];
  network.cutOff(cutOff.map(({ options }) => options.address));
  await site.sleep(random.between(10_000, 35_000));
  network.cutOff([]);
  await site.untilReady();
  await untilAllWrite(site);
  await stopSpares(site);
}

/** Starts enough instances to form a new cluster while the broker is down. */
async function brokerOutage(site: Site): Promise<void> {
  const outageMs = site.random.between(1000, 35_000);
  site.broker?.setDown(true);
  site.startMany(site.voters);
  await site.sleep(outageMs);
  site.broker?.setDown(false);
  await site.untilReady();
  await untilAllWrite(site);
  await stopSpares(site);
}

/** Clones the volumes of some or all running instances, and starts new instances on the clones. */
async function clonedVolumes(site: Site): Promise<void> {
  const originals = site.pick(1 + site.random.integer(site.wanted.length));
  await runOnWrongVolumes(
    site,
    originals.map(({ options }) => options.disk.clone()),
  );
}

/**
 * Adds instances that were first deployed without `peers` by mistake, so that each one has formed
 * its own cluster.
 */
async function ranAlone(site: Site): Promise<void> {
  const length = 1 + site.random.integer(3);
  const alone = Array.from({ length }, () => site.start(undefined, "noPeers"));
  await site.untilReady(alone);
  for (const instance of alone) instance.terminate();
  await site.untilExited();
  await runOnWrongVolumes(
    site,
    alone.map(({ options }) => options.disk),
  );
}

/**
 * Runs extra instances on the wrong volumes for a while. A cluster with at least three voters must
 * keep accepting writes in the meantime.
 */
async function runOnWrongVolumes(site: Site, volumes: readonly Disk[]): Promise<void> {
  const { network, dns, random, wanted: members } = site;
  const { loss } = network;
  // Make discovery reliable for now, because an instance that can't find the cluster has no way of
  // knowing that its volume is wrong.
  network.loss = 0;
  dns.omission = 0;
  await site.sleep(random.between(6000, 10_000));
  const wrong = volumes.map((volume) => site.start(volume, "wrongVolume"));
  await site.sleep(3000);
  network.loss = loss;
  await site.sleep(random.between(0, 10_000));
  if (hasSpareVoter(site)) await untilAllWrite(site, members);
  for (const instance of wrong) instance.crash();
  await untilAllWrite(site);
}

/**
 * Restarts all but one instance without their volumes, then does the same to the last one, and
 * finally brings the volumes back.
 */
async function missingVolumes(site: Site): Promise<void> {
  const old = site.pick(site.wanted.length);
  for (const group of [old.slice(1), old.slice(0, 1)]) {
    for (const instance of group) instance.crash();
    await site.sleep(6000);
    site.startMany(group.length);
    await site.sleep(site.random.between(10_000, 30_000));
  }
  for (const instance of site.wanted) instance.crash();
  for (const { options } of old) site.start(options.disk);
}

/** Waits until every instance has completed a new write. */
export function untilAllWrite(
  site: Site,
  instances: readonly Instance[] = site.wanted,
): Promise<void> {
  const sinceMs = site.world.nowMs;
  const haveWritten = () => instances.every(({ wroteAtMs }) => wroteAtMs >= sinceMs);
  return site.until("every instance to complete a write", haveWritten);
}

async function replaceCrashed(site: Site): Promise<Instance | undefined> {
  // A two-node cluster can't survive losing either voter until it has a ticket.
  const hasTicket = ({ node }: Instance) => node?.raft.currentStatus().witness?.isReady === true;
  if (site.voters === 2) await site.until("a ticket", () => site.wanted.some(hasTicket));
  const [instance] = site.pick(1);
  instance?.crash();
  await site.sleep(site.random.between(0, 1000));
  site.start();
  return instance;
}

/**
 * Scales in to `voters` instances in a single step. The victims are random, because the platform
 * doesn't know which instances are voters.
 */
async function stopSpares(site: Site): Promise<void> {
  for (const instance of site.pick(site.wanted.length - site.voters)) instance.terminate();
  await site.untilExited();
}
