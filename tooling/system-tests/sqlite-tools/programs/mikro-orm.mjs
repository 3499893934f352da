// Exercises MikroORM and its schema generator, which alters a column by rebuilding the table.
import { EntitySchema, MikroORM } from "@mikro-orm/sqlite";

const id = { type: "integer", primary: true };

async function connect({ nullable }) {
  const Author = new EntitySchema({
    name: "Author",
    properties: { id, name: { type: "string", nullable } },
  });
  const Book = new EntitySchema({
    name: "Book",
    properties: {
      id,
      title: { type: "string", unique: true },
      author: { kind: "m:1", entity: () => Author, deleteRule: "cascade" },
    },
  });
  const orm = await MikroORM.init({ dbName: "app.db", entities: [Author, Book] });
  await orm.connect();
  return { orm, Author, Book };
}

let current = await connect({ nullable: true });

export async function createSchema() {
  await current.orm.schema.create();
}

export async function changeColumn() {
  const previous = current;
  current = await connect({ nullable: false });
  await previous.orm.close();
  await current.orm.schema.update();
}

export async function add({ name, title }) {
  const { orm, Author, Book } = current;
  const manager = orm.em.fork();
  manager.create(Book, { title, author: manager.create(Author, { name }) });
  await manager.flush();
}

export async function list() {
  const books = await current.orm.em.fork().findAll(current.Book, { populate: ["author"] });
  return books.map(({ author, title }) => ({ name: author.name, title }));
}
