// The actions that are possible at this moment. The page shows them as buttons, and the terminal has keys for some of them.

import { type Action, listOf } from "@quorate/dashboard";
import { type Direction, faultOf, linkSettings, type LinkSettings } from "./network.ts";
import { leaderOf } from "./observer.ts";
import type { Session } from "./session.ts";

export const keysHelp =
  "k kill leader   p partition (cut the leader off)   h heal   s sleep/wake   r restart   q quit and prove";

/** `run` resolves when the action has taken effect, without waiting for the reaction of the cluster. */
type Offer = Omit<Action, "id"> & { readonly run: () => Promise<void> | void };

export function actionsOf(session: Session): readonly (Action & Offer)[] {
  if (session.ending.signal.aborted) return [];
  const ids = session.cluster.ids;
  const offers = [
    ...ids.flatMap((id) => repairsOf(session, id)),
    ...ids.flatMap((id) => faultsOf(session, id)),
    ...ids.flatMap((from, at) =>
      ids.slice(at + 1).flatMap((to) => changesOfLink(session, { from, to })),
    ),
    ...changesOfNetwork(session, ids),
    { label: "Stop and check all writes", key: "q", run: () => session.ending.abort() },
  ].filter((offer): offer is Offer => offer !== false);
  return offers.map((offer) => ({
    ...offer,
    id: `${offer.label} ${offer.target ?? ""}`.trim(),
    // A key belongs to the first action that has it.
    key: offers.find(({ key }) => key === offer.key) === offer ? offer.key : undefined,
  }));
}

function repairsOf(session: Session, id: string): readonly (Offer | false)[] {
  const condition = session.conditionOf(id);
  const restart = (): void =>
    void session.restart(id).catch((error: unknown) => session.story.tell(String(error)));
  return [
    condition === "down" && { label: `Restart ${id}`, key: "r", isRepair: true, run: restart },
    condition === "paused" && {
      label: `Resume ${id}`,
      key: "s",
      isRepair: true,
      run: () => session.resume(id),
    },
  ];
}

function faultsOf(session: Session, target: string): readonly (Offer | false)[] {
  const condition = session.conditionOf(target);
  if (condition === "down") return [];
  const [kill, pause, cut] =
    leaderOf(session.recorder.statuses)?.id === target ? ["k", "s", "p"] : [];
  const hasLinks = session.network.companionsOf(target).length > 1;
  return [
    { label: "Kill", target, key: kill, run: () => session.kill(target) },
    condition !== "paused" && {
      label: "Pause",
      target,
      key: pause,
      run: () => session.pause(target),
    },
    hasLinks && { label: "Cut off", target, key: cut, run: () => session.cutOff(target) },
  ];
}

function changesOfLink(session: Session, { from, to }: Direction): readonly (Offer | false)[] {
  const target = `${from}–${to}`;
  const both = session.network.links.filter((link) =>
    [link.from, link.to].every((id) => id === from || id === to),
  );
  const offer = (
    label: string,
    settings: LinkSettings,
    links = both,
    name = target,
  ): Offer | false => {
    const fault = faultOf(settings);
    const run = () => {
      session.network.set(links, settings);
      return session.changeNetwork(`${name} ${fault ?? "repaired"}`, fault !== undefined);
    };
    return links.some((link) => faultOf(link) !== fault) && { label, target, run };
  };
  return [
    offer("Cut", linkSettings.cut),
    ...both.map((link) =>
      offer(`Cut ${link.from}→${link.to}`, linkSettings.cut, [link], `${link.from}→${link.to}`),
    ),
    offer("Lossy", linkSettings.bad),
    offer("Slow", linkSettings.slow),
    offer("Repair", linkSettings.good),
  ];
}

function changesOfNetwork(session: Session, ids: readonly string[]): readonly (Offer | false)[] {
  const { network } = session;
  const isGood = network.links.every(({ faults }) => faults.delayMs[1] === 0);
  const leader = leaderOf(session.recorder.statuses)?.id;
  // The largest group without a majority, with the leader in it.
  const minority = ids
    .toSorted((a, b) => Number(b === leader) - Number(a === leader))
    .slice(0, Math.floor((ids.length - 1) / 2));
  const split = () => {
    network.partition(minority);
    return session.changeNetwork(`${listOf(minority)} split off`, true);
  };
  return [
    minority.length > 0 && !network.hasCuts && { label: "Split off a minority", run: split },
    ids.length > 1 && {
      label: isGood ? "Bad network" : "Good network",
      run: () => session.setQuality(isGood ? "bad" : "good"),
    },
    network.hasCuts && {
      label: "Heal all cuts",
      key: "h",
      isRepair: true,
      run: () => session.heal(),
    },
  ];
}
