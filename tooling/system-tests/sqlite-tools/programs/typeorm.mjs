// Exercises TypeORM and its `synchronize` method, which alters a column by rebuilding the table.
import { DataSource, EntitySchema } from "typeorm";

const id = { type: Number, primary: true, generated: true };

function connect({ nullable }) {
  const author = new EntitySchema({
    name: "author",
    columns: { id, name: { type: String, nullable } },
  });
  const book = new EntitySchema({
    name: "book",
    columns: { id, title: { type: String, unique: true } },
    relations: { author: { type: "many-to-one", target: "author", onDelete: "CASCADE" } },
  });
  const options = { type: "better-sqlite3", database: "app.db", enableWAL: true };
  return new DataSource({ ...options, entities: [author, book] }).initialize();
}

let source = await connect({ nullable: true });

export async function createSchema() {
  await source.synchronize();
}

export async function changeColumn() {
  const previous = source;
  source = await connect({ nullable: false });
  await previous.destroy();
  await source.synchronize();
}

export async function add({ name, title }) {
  await source.transaction(async (manager) => {
    const author = await manager.save("author", { name });
    await manager.save("book", { title, author });
  });
}

export async function list() {
  const books = await source.manager.find("book", { relations: { author: true } });
  return books.map(({ author, title }) => ({ name: author.name, title }));
}

/** Starts a transaction and a nested transaction, and leaves both open. */
export async function beginNested({ name }) {
  const runner = source.createQueryRunner();
  await runner.startTransaction();
  await runner.startTransaction();
  await runner.manager.insert("author", { name });
}

export async function rollBack() {
  await source.createQueryRunner().rollbackTransaction();
}
