// Find users by their e-mail address, and list them by team. An index is a second table. One
// command writes the record and its indexes, so they cannot differ, even after a failover.

import {
  defineState,
  type PageRequest,
  rejection,
  start,
  table,
  type WritableTables,
} from "quorate";

type User = { readonly id: string; readonly email: string; readonly team: string };

const tables = {
  users: table<User>("users"),
  /** A unique index: the key is the address, and the value is the id of the user. */
  byEmail: table<string>("users-by-email"),
  /** An index with many users for one team: the key is `TEAM/ID`. */
  byTeam: table<string>("users-by-team"),
};

/** Without the encoding, the prefix of the team `a` would also match the team `a/b`. */
const teamPrefix = (team: string) => `${encodeURIComponent(team)}/`;

function remove({ users, byEmail, byTeam }: WritableTables<typeof tables>, id: string): void {
  const user = users.get(id);
  if (user === undefined) return;
  users.delete(id);
  byEmail.delete(user.email);
  byTeam.delete(teamPrefix(user.team) + id);
}

export const directory = defineState({
  tables,
  commands: {
    save(all, user: User) {
      // The old record has keys in the indexes. A rejection undoes this removal too.
      remove(all, user.id);
      if (all.byEmail.has(user.email)) return rejection("EMAIL_TAKEN", { email: user.email });
      all.users.set(user.id, user);
      all.byEmail.set(user.email, user.id);
      all.byTeam.set(teamPrefix(user.team) + user.id, user.id);
      return user.id;
    },
    remove,
  },
  queries: {
    byEmail({ users, byEmail }, email: string) {
      const id = byEmail.get(email);
      return id === undefined ? undefined : users.get(id);
    },
    byTeam({ users, byTeam }, { team, after }: { team: string } & Pick<PageRequest, "after">) {
      const { entries, next } = byTeam.page({ prefix: teamPrefix(team), after });
      return { users: entries.map(([, id]) => users.get(id)), next };
    },
  },
});

if (import.meta.main) {
  const node = await start({ state: { directory }, data: ":memory:" });
  await node.call.directory.save({ id: "1", email: "ada@example.org", team: "engines" });
  await node.call.directory.save({ id: "1", email: "ada@example.org", team: "notes" });
  console.log("by address:", (await node.read.directory.byEmail("ada@example.org"))?.team);
  for (const team of ["engines", "notes"]) {
    const { users } = await node.read.directory.byTeam({ team });
    console.log(`in ${team}: ${users.length}`);
  }
  await node.close();
}
