// dqlite with its defaults: the database is in memory, and the log is synced before each answer.
// `dqlite-demo` only hosts the nodes. The load goes directly to their wire protocol.
import assert from "node:assert";
import { DqliteConnection } from "../dqlite-connection.ts";
import type { Deployment, Member, System } from "./system.ts";

const addressOf = ({ peer }: Member): string => `127.0.0.1:${peer}`;

export const dqlite: System = {
  program: "dqlite-demo",
  command(member, [first = member]) {
    const own = ["--api", `127.0.0.1:${member.http}`, "--db", addressOf(member), "--dir", "."];
    return member === first ? own : [...own, "--join", addressOf(first)];
  },
  async status(member) {
    using connection = await DqliteConnection.open(member.peer);
    // The protocol does not report the term.
    return { isLeader: (await connection.leader()) === addressOf(member), term: 0 };
  },
  connect() {
    throw new Error("use connectToLeader");
  },
};

/** Opens the database at the leader, once all nodes vote. dqlite adds a node without a vote. */
export async function connectToLeader(cluster: Deployment): Promise<DqliteConnection> {
  const { leader } = await cluster.roles();
  const connection = await DqliteConnection.open(leader.peer);
  await cluster.retry(async () => {
    const servers = await connection.servers();
    assert(servers.length === cluster.members.length, "a node has not joined");
    for (const server of servers) if (!server.isVoter) await connection.promote(server);
  });
  await connection.openDatabase("bench");
  return connection;
}
