// quorate members list|add|promote|demote|remove|change|replace|prioritize|readmit|wait

import { setTimeout as pause } from "node:timers/promises";
import { codeOf, QuorateError } from "@quorate/contracts";
import type { MemberWarning } from "@quorate/node";
import type { ListedMember } from "@quorate/server/http";
import { type Command, InvalidArgumentError } from "commander";
import { type Cli, UsageError } from "../program/cli.ts";
import {
  addAddresses,
  addClusterOptions,
  type Addresses,
  wholeNumber,
} from "../program/options.ts";
import type { Body } from "../cluster/http.ts";
import { askCluster, type ClusterRequest } from "../cluster/requests.ts";
import { durationText, membersText, tableText } from "../program/table.ts";

type Flags = Addresses & Readonly<{ learner?: true; force?: true; wait?: true; ifMatch?: string }>;
type GroupFlags = Flags & Readonly<{ promote?: string[]; demote?: string[]; remove?: string[] }>;
/** `--wait` waits for the member `awaited`, or else for all. */
type Change = ClusterRequest & { readonly awaited?: string };
type MemberList = Body & {
  readonly members: readonly ListedMember[];
  readonly warnings?: readonly MemberWarning[];
};

const route = "/v1/cluster/members";
const pathOf = (id: string): string => `${route}/${encodeURIComponent(id)}`;
const parsePriority = wholeNumber(0, { to: 100, expected: "a whole number from 0 to 100" });
const parseIds = (text: string): string[] => text.split(",");

const WAIT_MS = 60_000;
const POLL_MS = 100;
/** Under load no member has the whole log. It has caught up if it lacks only commits that are younger than this. */
const MAX_LAG_MS = 1000;
/** A warning about lists also concerns later promotions, so the awaited one may still happen. */
const WITHHELD_MS = 1000;

export function addMemberCommands(cli: Cli): void {
  const members = cli.program
    .command("members")
    .description("list and change the members of the cluster");

  addClusterOptions(members.command("list"))
    .description("print every member, its role and its lag")
    .option("--stale", "accept possibly outdated data from any node; works without a leader")
    .action(async ({ stale }) =>
      print(cli, await askMembers(cli, { path: stale ? `${route}?consistency=stale` : route })),
    );

  addRoleCommands(cli, members);

  addClusterOptions(members.command("wait [ids...]"))
    .description(
      "wait until these members, or all, respond, have caught up and count; by default for at most 60 s",
    )
    .action(async (ids: readonly string[]) => print(cli, await waitForMembers(cli, ids)));

  addChangeOptions(
    members.command("prioritize <id>").argument("<priority>", "0 to 100", parsePriority),
  )
    .description(
      "set the priority of a voter: leaders with a lower priority transfer leadership to it",
    )
    .action((id: string, priority: number, flags: Flags) =>
      patch(cli, { id, body: { priority } }, flags),
    );

  addChangeOptions(members.command("readmit <id>"))
    .description('readmit a node that lost its disk; only needed with raft.readmission "manual"')
    .action((id: string, flags: Flags) =>
      change(cli, { method: "POST", path: `${pathOf(id)}/readmission`, awaited: id }, flags),
    );

  addAddresses(addClusterOptions(members.command("replace <old> <new>")))
    .description("add a node, wait until it is a voter, then remove the old one")
    .action((old: string, id: string, flags: Flags) =>
      replace(cli, { old, id }, flags).catch(addRepeatHint),
    );
}

/** Adds the commands that decide which nodes are members, and which of them vote. */
function addRoleCommands(cli: Cli, members: Command): void {
  addAddresses(addChangeOptions(members.command("add <id>")))
    .description(
      "add a node that runs with an empty directory; it becomes a voter when it has caught up",
    )
    .option("--learner", "add it as a learner, without a vote until it is promoted")
    .action((id: string, flags: Flags) =>
      change(cli, { ...additionOf(id, flags), awaited: id }, flags),
    );

  addForce(addChangeOptions(members.command("promote <id>")))
    .description("make a learner a voter; it must have caught up")
    .action((id: string, flags: Flags) => patch(cli, { id, body: { role: "voter" } }, flags));

  addForce(addChangeOptions(members.command("demote <id>")))
    .description("make a voter a learner; it continues to receive the log")
    .action((id: string, flags: Flags) => patch(cli, { id, body: { role: "learner" } }, flags));

  addForce(addChangeOptions(members.command("remove <id>")))
    .description("remove a node from the cluster; stop it afterwards")
    .action((id: string, flags: Flags) =>
      change(cli, { method: "DELETE", path: pathOf(id) }, flags),
    );

  addForce(addChangeOptions(members.command("change")))
    .description("change several members in one step, such as --promote n4,n5 --remove n1,n2")
    .option("--promote <ids>", "learners to make voters; they must have caught up", parseIds)
    .option("--demote <ids>", "voters to make learners", parseIds)
    .option("--remove <ids>", "members to remove from the cluster", parseIds)
    .action((flags: GroupFlags) => change(cli, groupChangeOf(flags), flags));
}

function addChangeOptions(command: Command): Command {
  return addClusterOptions(command)
    .option(
      "--if-match <index>",
      "only if the members have not changed since this configuration index, or INDEX@CLUSTER_ID",
      parseIndex,
    )
    .option(
      "--wait",
      "then wait like quorate members wait: for this member, or for all that remain",
    );
}

function parseIndex(text: string): string {
  if (/^(?:0|[1-9]\d{0,14})(?:@[0-9a-f]{1,128})?$/.test(text)) return text;
  throw new InvalidArgumentError("It must be the index that quorate members list prints.");
}

function addForce(command: Command): Command {
  return command.option(
    "--force",
    "even if the nodes that respond now would not be a majority afterwards",
  );
}

function additionOf(id: string, { peer, http, client, learner }: Flags): ClusterRequest {
  if (http === undefined) {
    throw new UsageError(
      "no HTTP address",
      `Add the addresses of ${id}: --peer HOST:PORT --http HOST:PORT.`,
    );
  }
  return {
    method: "POST",
    path: route,
    body: { id, peer, http, client, role: learner ? "learner" : "voter" },
  };
}

function groupChangeOf({ promote = [], demote = [], remove = [] }: GroupFlags): ClusterRequest {
  if (promote.length + demote.length + remove.length === 0) {
    throw new UsageError(
      "nothing to change",
      "Use --promote, --demote or --remove with the ids of members.",
    );
  }
  return { method: "PATCH", path: route, body: { promote, demote, remove } };
}

/**
 * Resolves with the list of members, which is also the response to each change. Changes have no idempotency key: one that may have
 * taken effect is not repeated.
 */
export async function askMembers(
  cli: Cli,
  request: ClusterRequest = { path: route },
  withinMs?: number,
) {
  const unknownOutcomeHint =
    "Check quorate members list before you repeat it: the change may have taken effect.";
  const body = await askCluster(cli, { ...request, unknownOutcomeHint }, withinMs);
  // The service writes this list; `schemaVersion` identifies its format.
  if (Array.isArray(body["members"])) return body as MemberList;
  const hint = "Check that the endpoint is a Quorate node of this version.";
  throw new QuorateError({
    code: "QUORATE_ANSWER_INVALID",
    message: "The response contains no list of members.",
    hint,
  });
}

/** Makes a change and prints the members. */
async function change(cli: Cli, { awaited, ...request }: Change, flags: Flags): Promise<void> {
  const path = flags.force ? `${request.path}?force=true` : request.path;
  const headers = flags.ifMatch === undefined ? {} : { "if-match": `"${flags.ifMatch}"` };
  const list = await askMembers(cli, { ...request, path, headers });
  print(cli, flags.wait ? await waitForMembers(cli, awaited === undefined ? [] : [awaited]) : list);
}

/** Changes some properties of one member. */
function patch(cli: Cli, { id, body }: { id: string; body: object }, flags: Flags): Promise<void> {
  return change(cli, { method: "PATCH", path: pathOf(id), body, awaited: id }, flags);
}

async function replace(
  cli: Cli,
  { old, id }: { old: string; id: string },
  flags: Flags,
): Promise<void> {
  const before = await askMembers(cli);
  requireMembers(before, [old]);
  // After an interruption, the same command can be run again.
  if (!before.members.some((member) => member.id === id))
    await askMembers(cli, additionOf(id, flags));
  cli.io.stderr(`${id} was added; waiting until it has caught up\n`);
  const { members } = await waitForMembers(cli, [id]).catch((error: unknown) => {
    cli.io.stderr(
      `${old} was not removed; run the same command again when ${id} can become a voter\n`,
    );
    throw error;
  });
  if (!members.some((member) => member.id === id && member.role === "voter")) {
    const message = `${id} is a learner; ${old} was not removed`;
    const hint = `Run quorate members promote ${id} first.`;
    throw new QuorateError({ code: "QUORATE_CHANGE_REFUSED", message, hint });
  }
  cli.io.stderr(`${id} is a voter; removing ${old}\n`);
  // Never forced: the new voter is already counted, so the removal is refused only if another voter stopped responding in
  // the meantime. The user has to decide whether to give that voter up.
  print(cli, await askMembers(cli, { method: "DELETE", path: pathOf(old) }));
}

/** The remedy for outdated lists does not complete a replacement: the old member would stay. */
function addRepeatHint(error: unknown): never {
  if (!(error instanceof QuorateError) || error.code !== "QUORATE_MEMBERS_OUTDATED") {
    throw error;
  }
  const { code, message, details } = error;
  const remedy = error.hint.replace(/\.?$/, ".");
  const hint = `${remedy} Afterwards, run this command again to complete the replacement.`;
  throw new QuorateError({ code, message, details, hint });
}

/**
 * Returns the list once `ids`, or all members if it is empty, respond to the leader, have caught up, and have the vote that they
 * are due. Rejects with `QUORATE_MEMBER_BEHIND`, or with `QUORATE_MEMBERS_OUTDATED` if the leader
 * withholds a promotion.
 */
async function waitForMembers(cli: Cli, ids: readonly string[]): Promise<MemberList> {
  const timeoutMs = cli.timeoutMs(WAIT_MS);
  const startMs = performance.now();
  let obstacles = "";
  let printed = "";
  let withheldSinceMs = 0;
  for (let waitedMs = 0; waitedMs < timeoutMs; waitedMs = performance.now() - startMs) {
    const list = await askMembers(cli, { path: route }, timeoutMs - waitedMs).catch(
      (error: unknown) => {
        // The time may end during a request. The last obstacle is then the better explanation.
        if (obstacles === "" || codeOf(error) !== "QUORATE_UNREACHABLE") throw error;
      },
    );
    if (list === undefined) break;
    requireMembers(list, ids);
    const awaited = list.members.filter(({ id }) => ids.length === 0 || ids.includes(id));
    const pending = list["committed"] === true ? [] : ["a change of the members is not committed"];
    obstacles = [
      ...awaited.flatMap((member) => obstacleOf(member, waitedMs) ?? []),
      ...pending,
    ].join("; ");
    if (obstacles === "") return list;
    const refusal = withheldPromotion(list, awaited);
    if (refusal === undefined) withheldSinceMs = waitedMs;
    else if (waitedMs - withheldSinceMs >= WITHHELD_MS) throw refusal;
    if (cli.io.isTerminal && waitedMs > MAX_LAG_MS && obstacles !== printed) {
      cli.io.stderr(`waiting: ${obstacles}\n`);
      printed = obstacles;
    }
    await pause(POLL_MS);
  }
  throw new QuorateError({
    code: "QUORATE_MEMBER_BEHIND",
    message: `After ${timeoutMs} ms, ${obstacles}.`,
    hint: "Run quorate doctor for the cause, or wait longer with quorate members wait. A change that was made stays in effect.",
  });
}

/** Returns an error if an awaited learner has caught up, and the leader withholds its vote. */
function withheldPromotion(
  { warnings = [] }: MemberList,
  awaited: readonly ListedMember[],
): QuorateError | undefined {
  const code = "QUORATE_MEMBERS_OUTDATED";
  const outdated = warnings.flatMap((warning) => (warning.code === code ? warning.peer : []));
  const learner = awaited.find(
    ({ promotes, matchIndex = 0, lagMs = Infinity }) =>
      promotes && matchIndex > 0 && lagMs < MAX_LAG_MS,
  );
  if (learner === undefined || outdated.length === 0) return undefined;
  const names = outdated.join(", ");
  return new QuorateError({
    code,
    message:
      `${learner.id} has caught up, but stays a learner: the configuration of ${names} lists ` +
      "less than a majority of the voters, and would form a second cluster on empty disks.",
    hint:
      `Restart ${names}, one node at a time, with all nodes in "members" or with a formUntil ` +
      `that has passed. ${learner.id} then becomes a voter by itself.`,
  });
}

function obstacleOf(member: ListedMember, waitedMs: number): string | undefined {
  const { id, store, promotes, matchIndex, lastContactMs = Infinity, lagMs = Infinity } = member;
  // An earlier response may have come from the disk that was just replaced.
  const responds = lastContactMs < Math.min(waitedMs, MAX_LAG_MS);
  if (!responds)
    return store === "replaced" ? `${id} waits for its readmission` : `${id} does not respond`;
  if (matchIndex === 0 || lagMs >= MAX_LAG_MS) return `${id} has not caught up`;
  return promotes ? `${id} waits for its promotion` : undefined;
}

function requireMembers({ members }: MemberList, ids: readonly string[]): void {
  const known = members.map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown !== undefined)
    throw new UsageError(`${unknown} is not a member`, `The members are ${known.join(", ")}.`);
}

function print(cli: Cli, list: MemberList): void {
  const { members, configurationIndex, committed, warnings = [] } = list;
  const head = ["NODE", "ROLE", "PEER", "HTTP", "MATCH", "LAG", "BEHIND", "LAST CONTACT", "STORE"];
  const counts = membersText({
    voters: members.filter(({ role }) => role === "voter").length,
    all: members.length,
  });
  const summary = `${counts}, configuration at index ${String(configurationIndex)}${committed === true ? "" : ", not committed yet"}`;
  const lines = warnings.map(({ detail, hint }) => `warning: ${detail}. To do: ${hint}.\n`);
  cli.report(list, `${tableText(head, members.map(rowOf))}${summary}\n${lines.join("")}`);
}

function rowOf({
  id,
  role,
  promotes,
  priority,
  leaving,
  peer,
  http,
  matchIndex,
  store,
  ...lag
}: ListedMember) {
  const wanted = priority === 0 ? "" : `, priority ${priority}`;
  return [
    id,
    `${role}${promotes ? " (to be promoted)" : leaving ? " (leaving)" : wanted}`,
    peer ?? undefined,
    http?.replace(/^http:\/\//, "") ?? "?",
    matchIndex,
    lag.lagEntries,
    durationText(lag.lagMs) ?? (matchIndex === undefined ? "-" : "long"),
    durationText(lag.lastContactMs),
    store === "replaced" ? "replaced, waits for readmission" : store === "current" ? "ok" : "-",
  ];
}
