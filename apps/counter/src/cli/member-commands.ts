// quorate members list|add|promote|demote|remove|change|replace|move|prioritize|readmit|wait

import { type Command, InvalidArgumentError, Option } from "commander";
import type { ListedMember } from "@quorate/server/http";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";
import { askCluster, type ClusterRequest } from "./cluster-calls.ts";
import { membersIn, waitForMembers } from "./member-wait.ts";
import { addClusterOptions, type SharedValues, valuesOf } from "./options.ts";
import type { BodyFacts } from "./problem-body.ts";
import { durationText, tableText } from "./table.ts";

type MemberValues = SharedValues & {
  readonly peer?: string;
  readonly http?: string;
  readonly client?: string;
  readonly learner?: boolean;
  readonly force?: boolean;
  readonly wait?: boolean;
  readonly stale?: boolean;
  readonly ifMatch?: number;
  readonly promote?: readonly string[];
  readonly demote?: readonly string[];
  readonly remove?: readonly string[];
};

const route = "/v1/cluster/members";

/** Adds the commands about the membership. */
export function addMemberCommands(program: Command, io: CliIo): void {
  const members = program.command("members").description("list and change the members of the cluster");

  addClusterOptions(members.command("list"))
    .description("print every member, its role and its lag")
    .option("--stale", "accept possibly outdated data from any node; works without a leader")
    .action((_options: unknown, command: Command) => {
      const { stale } = memberValues(command);
      const path = stale === true ? `${route}?consistency=stale` : route;
      return run(io, command, { method: "GET", path });
    });

  addAddresses(addChangeOptions(members.command("add <id>")))
    .description("add a node that was started with --join; it becomes a voter when it has caught up")
    .option("--learner", "add it as a learner, without a vote until it is promoted")
    .action((id: string, _options: unknown, command: Command) =>
      run(io, command, { method: "POST", path: route, body: newMember(id, memberValues(command)) }),
    );

  for (const [name, role, description] of [
    ["promote", "voter", "make a learner a voter; it must have caught up"],
    ["demote", "learner", "make a voter a learner; it continues to receive the log"],
  ] as const) {
    addForce(addChangeOptions(members.command(`${name} <id>`)))
      .description(description)
      .action((id: string, _options: unknown, command: Command) =>
        run(io, command, { method: "PATCH", path: pathOf(id, memberValues(command)), body: { role } }),
      );
  }

  addForce(addChangeOptions(members.command("remove <id>")))
    .description("remove a node from the cluster; stop it afterwards")
    .action((id: string, _options: unknown, command: Command) =>
      run(io, command, { method: "DELETE", path: pathOf(id, memberValues(command)) }),
    );

  addChange(members, io);
  addWait(members, io);

  addAddresses(addChangeOptions(members.command("move <id>")))
    .description("change the addresses of a node; omitted addresses stay the same")
    .action((id: string, _options: unknown, command: Command) => {
      const values = memberValues(command);
      return run(io, command, { method: "PATCH", path: pathOf(id, values), body: addressesOf(values) });
    });

  addChangeOptions(members.command("prioritize <id>").argument("<priority>", "0 to 100", parsePriority))
    .description("set the priority of a voter: leaders with a lower priority transfer leadership to it")
    .action((id: string, priority: number, _options: unknown, command: Command) =>
      run(io, command, { method: "PATCH", path: pathOf(id, {}), body: { priority } }),
    );

  addChangeOptions(members.command("readmit <id>"))
    .description('readmit a node that lost its disk; only needed with raft.readmission "manual"')
    .action((id: string, _options: unknown, command: Command) =>
      run(io, command, { method: "POST", path: `${pathOf(id, {})}/readmission` }),
    );

  addAddresses(addClusterOptions(members.command("replace <old> <new>")))
    .description("add a node, wait until it is a voter, then remove the old one")
    .action((old: string, id: string, _options: unknown, command: Command) => replace(io, command, { old, id }));
}

function addWait(members: Command, io: CliIo): void {
  addClusterOptions(members.command("wait [ids...]"))
    .description("wait until these members, or all, respond, have caught up and count; by default for at most 60 s")
    .action(async (ids: readonly string[], _options: unknown, command: Command) => {
      const values = valuesOf(command);
      print(io, values, await waitForMembers(io, values, ids));
    });
}

function addChange(members: Command, io: CliIo): void {
  addForce(addChangeOptions(members.command("change")))
    .description("change several members in one step, such as --promote n4,n5 --remove n1,n2")
    .addOption(idsOption("--promote <ids>", "learners to make voters; they must have caught up"))
    .addOption(idsOption("--demote <ids>", "voters to make learners"))
    .addOption(idsOption("--remove <ids>", "members to remove from the cluster"))
    .action((_options: unknown, command: Command) => {
      const values = memberValues(command);
      const { promote = [], demote = [], remove = [], force } = values;
      if (promote.length + demote.length + remove.length === 0) {
        throw new UsageError("nothing to change", "Use --promote, --demote or --remove with the ids of members.");
      }
      const path = `${route}${force === true ? "?force=true" : ""}`;
      return run(io, command, { method: "PATCH", path, body: { promote, demote, remove } });
    });
}

/** Changes have no idempotency key: one that may have taken effect is not repeated. */
async function askMembers(io: CliIo, values: SharedValues, request: ClusterRequest): Promise<BodyFacts> {
  const unknownOutcomeHint = "Check quorate members list before you repeat it: the change may have taken effect.";
  return (await askCluster(io, values, { ...request, unknownOutcomeHint })).body;
}

async function run(io: CliIo, command: Command, request: ClusterRequest): Promise<void> {
  const values = memberValues(command);
  const { ifMatch } = values;
  const headers = ifMatch === undefined ? {} : { "if-match": `"${ifMatch}"` };
  const answer = await askMembers(io, values, { ...request, headers });
  const named = request.method === "DELETE" ? [] : command.args.slice(0, 1);
  print(io, values, values.wait === true ? await waitForMembers(io, values, named) : answer);
}

async function replace(io: CliIo, command: Command, { old, id }: { old: string; id: string }): Promise<void> {
  const values = memberValues(command);
  const before = membersIn(await askMembers(io, values, { method: "GET", path: route }));
  if (!before.some((member) => member.id === old)) {
    throw new UsageError(`${old} is not a member`, `The members are ${before.map((member) => member.id).join(", ")}.`);
  }
  // After an interruption, the same command can be run again.
  if (!before.some((member) => member.id === id)) {
    await askMembers(io, values, { method: "POST", path: route, body: newMember(id, values) });
  }
  io.stderr(`${id} was added; waiting until it has caught up\n`);
  const members = membersIn(
    await waitForMembers(io, values, [id]).catch((error: unknown) => {
      io.stderr(`${old} was not removed; run the same command again when ${id} runs with --join\n`);
      throw error;
    }),
  );
  if (!members.some((member) => member.id === id && member.role === "voter")) {
    throw new UsageError(`${id} is a learner; ${old} was not removed`, `Run quorate members promote ${id} first.`);
  }
  io.stderr(`${id} is a voter; removing ${old}\n`);
  // Never forced: the new voter is already counted, so the removal is refused only if another voter stopped responding in
  // the meantime. The user has to decide whether to give that voter up.
  print(io, values, await askMembers(io, values, { method: "DELETE", path: pathOf(old, {}) }));
}

function print(io: CliIo, { output }: SharedValues, answer: BodyFacts): void {
  if (output === "json") {
    io.stdout(`${JSON.stringify({ schemaVersion: 1, ...answer })}\n`);
    return;
  }
  const members = membersIn(answer);
  const head = ["NODE", "ROLE", "PEER", "HTTP", "MATCH", "LAG", "BEHIND", "LAST CONTACT", "STORE"];
  const voters = members.filter(({ role }) => role === "voter").length;
  const learners = members.length - voters;
  const listening = learners === 0 ? "" : ` and ${learners} learner${learners === 1 ? "" : "s"}`;
  const pending = answer["committed"] === true ? "" : ", not committed yet";
  io.stdout(tableText(head, members.map(rowOf)));
  io.stdout(
    `${voters} voter${voters === 1 ? "" : "s"}${listening}, configuration at index ${String(answer["configurationIndex"])}${pending}\n`,
  );
}

function rowOf(member: ListedMember): readonly string[] {
  const { id, role, promotes, priority, leaving, peer, http, matchIndex, lagEntries, lagMs, lastContactMs, store } =
    member;
  const wanted = priority === 0 ? "" : `, priority ${priority}`;
  const suffix = promotes ? " (to be promoted)" : leaving ? " (leaving)" : wanted;
  const isKnown = matchIndex !== undefined;
  return [
    id,
    `${role}${suffix}`,
    peer ?? "-",
    http?.replace(/^http:\/\//, "") ?? "?",
    isKnown ? String(matchIndex) : "-",
    lagEntries === undefined ? "-" : String(lagEntries),
    lagMs === undefined ? (isKnown ? "long" : "-") : durationText(lagMs),
    lastContactMs === undefined ? "-" : durationText(lastContactMs),
    store === "replaced" ? "replaced, waits for readmission" : store === "current" ? "ok" : "-",
  ];
}

function newMember(id: string, values: MemberValues): object {
  if (values.http === undefined) {
    throw new UsageError("no HTTP address", `Add the addresses of ${id}: --peer HOST:PORT --http HOST:PORT.`);
  }
  return { id, ...addressesOf(values), role: values.learner === true ? "learner" : "voter" };
}

function addressesOf({ peer, http, client }: MemberValues): object {
  return {
    ...(peer !== undefined && { peer }),
    ...(http !== undefined && { http }),
    ...(client !== undefined && { client }),
  };
}

function pathOf(id: string, { force }: MemberValues): string {
  return `${route}/${encodeURIComponent(id)}${force === true ? "?force=true" : ""}`;
}

function memberValues(command: Command): MemberValues {
  return { ...command.opts<MemberValues>(), ...valuesOf(command) };
}

function addChangeOptions(command: Command): Command {
  const option = new Option(
    "--if-match <index>",
    "only if the members have not changed since this configuration index",
  );
  return addClusterOptions(command)
    .addOption(option.argParser(parseIndex))
    .option("--wait", "then wait like quorate members wait: for this member, or for all that remain");
}

function addForce(command: Command): Command {
  return command.option("--force", "even if the nodes that respond now would not be a majority afterwards");
}

function addAddresses(command: Command): Command {
  return command
    .option("--peer <address>", "its address for other nodes, HOST:PORT")
    .option("--http <address>", "its HTTP address, HOST:PORT")
    .option("--client <address>", "its address for the binary protocol, HOST:PORT");
}

function idsOption(flags: string, description: string): Option {
  return new Option(flags, description).argParser((text) => text.split(","));
}

function parsePriority(text: string): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value <= 100) return value;
  throw new InvalidArgumentError("It must be a whole number from 0 to 100.");
}

function parseIndex(text: string): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(value)) return value;
  throw new InvalidArgumentError("It must be the index that quorate members list prints.");
}
