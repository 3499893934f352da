// Lists the faults and repairs that the user can currently trigger. The dashboard shows them as
// buttons, and some also have keyboard shortcuts in the terminal.

import type { Action } from "@quorate/dashboard/internal";
import { type Direction, faultOf, linkSettings, type LinkSettings } from "./network.ts";
import { leaderOf } from "./observer.ts";
import type { Session } from "./session.ts";

export const keysHelp: string = [
  "k kill leader",
  "p partition",
  "h heal",
  "s pause/resume",
  "r restart",
  "q quit",
].join("  ");

/** An action that hasn't been assigned an ID yet. */
type Offer = Omit<Action, "id"> & {
  /** Resolves once the action has taken effect, without waiting for the cluster to react. */
  readonly run: () => Promise<void> | void;
};

/** Returns the actions that are currently available, or an empty list once the run is ending. */
export function actionsOf(session: Session): readonly (Action & Offer)[] {
  if (session.ending.signal.aborted) return [];
  const { ids } = session.cluster;
  const pairs = ids.flatMap((from, at) => ids.slice(at + 1).map((to) => ({ from, to })));
  const offers: Offer[] = [
    ...ids.flatMap((id) => nodeRepairs(session, id)),
    ...ids.flatMap((id) => nodeFaults(session, id)),
    ...pairs.flatMap((pair) => linkChanges(session, pair)),
    ...networkChanges(session),
    { label: "Stop and check all writes", key: "q", run: () => session.ending.abort() },
  ];
  return offers.map((offer) => {
    const id = `${offer.label} ${offer.target ?? ""}`.trim();
    // If several actions share a keyboard shortcut, only the first one gets it.
    const ownsKey = offers.find(({ key }) => key === offer.key) === offer;
    return { ...offer, id, key: ownsKey ? offer.key : undefined };
  });
}

function nodeRepairs(session: Session, id: string): readonly Offer[] {
  const condition = session.conditionOf(id);
  if (condition === "down") {
    // Run the restart in the background, because it also waits for the node to catch up.
    const run = (): void => {
      session.restart(id).catch((error: unknown) => session.log.write(String(error)));
    };
    return [{ label: `Restart ${id}`, key: "r", isRepair: true, run }];
  }
  if (condition === "paused") {
    return [{ label: `Resume ${id}`, key: "s", isRepair: true, run: () => session.resume(id) }];
  }
  return [];
}

function nodeFaults(session: Session, target: string): readonly Offer[] {
  const condition = session.conditionOf(target);
  if (condition === "down") return [];
  // Keyboard shortcuts always target the leader.
  const isLeader = leaderOf(session.recorder.statuses)?.id === target;
  const keys = isLeader ? { kill: "k", pause: "s", cutOff: "p" } : {};
  const offers: Offer[] = [
    { label: "Kill", target, key: keys.kill, run: () => session.kill(target) },
  ];
  if (condition !== "paused") {
    offers.push({ label: "Pause", target, key: keys.pause, run: () => session.pause(target) });
  }
  if (session.network.connectedGroupOf(target).length > 1) {
    offers.push({ label: "Cut off", target, key: keys.cutOff, run: () => session.cutOff(target) });
  }
  return offers;
}

/** Returns the actions for the link between two nodes, omitting any that are already in effect. */
function linkChanges(session: Session, { from, to }: Direction): readonly Offer[] {
  const target = `${from}–${to}`;
  const isEnd = (id: string): boolean => id === from || id === to;
  const bothDirections = session.network.links.filter((link) => isEnd(link.from) && isEnd(link.to));
  const offers: Offer[] = [];
  const offer = (label: string, settings: LinkSettings, links = bothDirections, name = target) => {
    const fault = faultOf(settings);
    if (links.every((link) => faultOf(link) === fault)) return;
    const run = () => {
      session.network.set(links, settings);
      return session.changeNetwork(`${name} ${fault ?? "repaired"}`, fault !== undefined);
    };
    offers.push({ label, target, run });
  };
  offer("Cut", linkSettings.cut);
  for (const link of bothDirections) {
    const name = `${link.from}→${link.to}`;
    offer(`Cut ${name}`, linkSettings.cut, [link], name);
  }
  offer("Lossy", linkSettings.bad);
  offer("Slow", linkSettings.slow);
  offer("Repair", linkSettings.good);
  return offers;
}

function networkChanges(session: Session): readonly Offer[] {
  const { network, cluster } = session;
  const offers: Offer[] = [];
  const minority = minorityWithLeader(session);
  if (minority.length > 0 && !network.hasCuts) {
    const run = () => {
      network.partition(minority);
      const names = new Intl.ListFormat("en-GB").format(minority);
      return session.changeNetwork(`${names} split off`, true);
    };
    offers.push({ label: "Split off a minority", run });
  }
  if (cluster.ids.length > 1) {
    const isGood = network.links.every(({ faults }) => faults.delayMs[1] === 0);
    const run = () => session.setQuality(isGood ? "bad" : "good");
    offers.push({ label: isGood ? "Bad network" : "Good network", run });
  }
  if (network.hasCuts) {
    offers.push({ label: "Heal all cuts", key: "h", isRepair: true, run: () => session.heal() });
  }
  return offers;
}

/**
 * Returns the largest group that includes the leader while still leaving the other nodes with a
 * majority.
 */
function minorityWithLeader({ cluster: { ids }, recorder }: Session): readonly string[] {
  const leaderId = leaderOf(recorder.statuses)?.id;
  const leaderFirst = ids.toSorted((a, b) => Number(b === leaderId) - Number(a === leaderId));
  return leaderFirst.slice(0, Math.floor((ids.length - 1) / 2));
}
