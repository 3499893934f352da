// Exercises Knex and its migrator, which alters a column by rebuilding the table.
import createKnex from "knex";

const knex = createKnex({
  client: "better-sqlite3",
  connection: { filename: "app.db" },
  useNullAsDefault: true,
});

const migrations = {
  async create({ schema }) {
    await schema
      .createTable("author", (table) => {
        table.increments("id");
        table.string("name");
      })
      .createTable("book", (table) => {
        table.increments("id");
        table.string("title").unique();
        table.integer("author_id").references("author.id").onDelete("cascade");
      });
  },
  async requireName({ schema }) {
    await schema.alterTable("author", (table) => table.string("name").notNullable().alter());
  },
};
const migrationSource = {
  getMigrations: async () => Object.keys(migrations),
  getMigrationName: (name) => name,
  getMigration: async (name) => ({ up: migrations[name], down: async () => {} }),
};

export async function createSchema() {
  await knex.migrate.up({ migrationSource });
}

export async function changeColumn() {
  await knex.migrate.latest({ migrationSource, disableTransactions: true });
}

/**
 * Foreign keys stay enabled inside the migrator's transaction, so on a plain SQLite file this
 * deletes all the books.
 */
export async function changeColumnInTransaction() {
  await knex.migrate.latest({ migrationSource });
}

export async function add({ name, title }) {
  await knex.transaction(async (tx) => {
    const [id] = await tx("author").insert({ name });
    await tx("book").insert({ title, author_id: id });
  });
}

export function list() {
  return knex("book").join("author", "author.id", "author_id").select("name", "title");
}
