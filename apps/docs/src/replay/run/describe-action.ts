// Describes the faults in a simulator's script, for the event log and the scenario.

import type { Action, LinkName } from "@quorate/simulator";

/** Describes a fault in one sentence. */
export function describeAction<Fault extends Action["fault"]>(
  action: Action & { readonly fault: Fault },
): string {
  return sentences[action.fault](action);
}

const sentences: {
  readonly [Fault in Action["fault"]]: (action: Action & { readonly fault: Fault }) => string;
} = {
  partition: ({ forMs, links }) => `the network splits for ${time(forMs)}: ${named(links)} cut`,
  isolate: ({ forMs, links }) => `a node is cut off for ${time(forMs)}: ${named(links)} cut`,
  oneWay: ({ forMs, links }) => `all messages over ${named(links)} are lost for ${time(forMs)}`,
  bridge: ({ forMs, links }) => `two groups share one node for ${time(forMs)}: ${named(links)} cut`,
  flap: ({ links, periodsMs }) =>
    `${named(links)} go down and up ${Math.ceil(periodsMs.length / 2)} times`,
  slowLink: ({ links, messageMs, forMs }) =>
    `${named(links)} take ${time(messageMs)} per message for ${time(forMs)}`,
  crash: ({ node, downMs }) => `${node} crashes and is down for up to ${time(downMs)}`,
  crashMidTurn: ({ node, effects }) =>
    `${node === "next leader" ? "the next leader" : node} crashes after ${effects} more effects`,
  crashAll: ({ downMs }) => `${Object.keys(downMs).join(", ")} crash at once`,
  pause: ({ node, forMs }) => `${node} is paused for ${time(forMs)}`,
  suspend: ({ node, forMs }) => `the machine of ${node} is suspended for ${time(forMs)}`,
  hold: ({ message, node, until, forMs }) =>
    `the next ${message} to ${node} waits until its ${until} changes, at most ${time(forMs)}`,
  transfer: ({ node, to }) =>
    `${node} is asked to hand leadership over${to === undefined ? "" : ` to ${to}`}`,
  membership: ({ node, changes }) => {
    const list = changes.map(({ type, id }) => `${type} ${id}`).join(", ");
    return `${node} is asked to change the members: ${list}`;
  },
  diskStall: ({ node, forMs }) => `the disk of ${node} stalls for ${time(forMs)}`,
  diskError: ({ node }) => `the disk of ${node} fails`,
  diskFull: ({ node }) => `the disk of ${node} is full`,
  bitRot: ({ node, index }) => {
    const place = index === undefined ? "the snapshot" : `entry ${index}`;
    return `a bit changes on the disk of ${node}, in ${place}`;
  },
  misdirectedWrite: ({ node, index, over }) =>
    `the disk of ${node} has entry ${index} where entry ${over} belongs`,
  lostSnapshot: ({ node }) => `the snapshot on the disk of ${node} is gone`,
  applyError: ({ node }) => `the state machine of ${node} throws in the middle of its next batch`,
  upgrade: ({ node, build }) => `${node} is stopped and started with build ${build}`,
  wipe: ({ node, downMs }) => `${node} loses its disk and is down for up to ${time(downMs)}`,
  oldCopy: ({ node, downMs }) =>
    `${node} gets an older copy of its disk and is down for up to ${time(downMs)}`,
  foreignStore: ({ node }) => `${node} is started on the disk of another cluster of the same name`,
  clonedStore: ({ node, of }) => `${node} is started on a copy of the disk of ${of}`,
  revert: ({ node, forMs }) =>
    `the machine of ${node} is saved with its memory, and may be reverted after ${time(forMs)}`,
  wipeInitialVoters: ({ node }) => `all members in the list of ${node} lose their disks`,
  recover: ({ node, from }) => `a new cluster is recovered from the ${from} of ${node}`,
  wrongCluster: ({ node }) => `${node} is started under another cluster's name`,
};

/**
 * Returns the links that an action cuts, and the longest duration of the cut. Returns undefined if
 * the action causes no lasting cut.
 */
export function cutsOf(
  action: Action,
): { readonly links: readonly LinkName[]; readonly forMs: number } | undefined {
  if (action.fault === "flap" || action.fault === "slowLink") return undefined;
  return "links" in action ? action : undefined;
}

/** Returns the two ends of each link. A link that is listed in both directions is returned once. */
export function endsOf(
  links: readonly LinkName[],
): readonly { from: string; to: string; isBothWays: boolean }[] {
  return links.flatMap((link) => {
    const [from = "", to = ""] = link.split(">");
    const isBothWays = links.includes(`${to}>${from}`);
    return isBothWays && from >= to ? [] : [{ from, to, isBothWays }];
  });
}

function named(links: readonly LinkName[]): string {
  const names = endsOf(links).map(
    ({ from, to, isBothWays }) => `${from}${isBothWays ? "↔" : "→"}${to}`,
  );
  return names.join(", ");
}

function time(ms: number): string {
  return `${ms >= 100 ? Math.round(ms) : Number(ms.toPrecision(2))} ms`;
}
