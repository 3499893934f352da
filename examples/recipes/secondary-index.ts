// Look up users by email address and list them by team. Each index is just another table. A single
// command updates both the record and its indexes, so they always stay consistent, even across a
// failover.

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
  /** A unique index from email address to user ID. */
  byEmail: table<string>("users-by-email"),
  /** A non-unique index. A team can have many users, so the key is `TEAM/ID`. */
  byTeam: table<string>("users-by-team"),
};

/** Escapes the team name. Otherwise the prefix for team `a` would also match team `a/b`. */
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
      // Remove the old record's index entries first. If we reject below, this is rolled back too.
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
