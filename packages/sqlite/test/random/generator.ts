// Random SQL. It looks at the schema of the reference, so that most statements succeed.
//
// Every statement is deterministic, so that both databases must give the same result.

import type { DatabaseSync } from "node:sqlite";

export type Input = null | bigint | number | string | Uint8Array;
export type Generated = { readonly sql: string; readonly values: readonly Input[] };

type Table = { readonly name: string; readonly columns: readonly string[] };

const types = ["", "integer", "text", "real", "blob", "numeric", "text collate nocase"];
const conflicts = ["", "", "", "or ignore", "or replace", "or abort", "or fail", "or rollback"];
const constraints = ["", "", "", "", "unique", "default 7", "not null default 'x'"];
const actions = ["cascade", "cascade", "set null", "restrict", "no action"];
const words = ["tea", "Tea", "green tea", "coffee", "茶", "", "10", "1e3", "it's"];

export class Generator {
  readonly #random: () => number;
  readonly #reference: DatabaseSync;
  #values: Input[] = [];
  #names = 0;

  constructor(random: () => number, reference: DatabaseSync) {
    this.#random = random;
    this.#reference = reference;
  }

  below(limit: number): number {
    return Math.floor(this.#random() * limit);
  }

  pick<Value>(choices: readonly Value[]): Value {
    return choices[this.below(choices.length)] as Value;
  }

  statement(): Generated {
    this.#values = [];
    const sql = this.#sql();
    return { sql, values: this.#values };
  }

  #sql(): string {
    const names = this.#namesOf("table");
    if (names.length < 2) return this.#createTable(names);
    const table = this.#describe(this.pick(names));
    const other = this.#describe(this.pick(names));
    const dice = this.below(100);
    if (dice < 38) return this.#insert(table, other);
    if (dice < 50) return this.#update(table);
    if (dice < 56) return `delete from ${table.name} ${this.#where(table)} ${this.#returning()}`;
    if (dice < 74) return this.#select(table, other);
    if (dice < 78) return names.length < 6 ? this.#createTable(names) : `drop table ${table.name}`;
    if (dice < 85) return this.#alter(table);
    if (dice < 93) return this.#createObject(table, other);
    if (dice < 96) return this.#dropObject();
    const pragma = `pragma user_version = ${this.below(9)}`;
    return this.pick(["vacuum", "vacuum", "analyze", "reindex", pragma, "selec 1"]);
  }

  #createTable(parents: readonly string[]): string {
    const name = this.#newName("t");
    if (this.below(8) === 0) return `create virtual table ${name}f using fts5 (a, b)`;
    const [key, suffix] = this.pick([
      ["id integer primary key", ""],
      ["id integer primary key autoincrement", ""],
      ["id primary key", "without rowid"],
      ["id text primary key", ""],
      ["id", ""],
    ]);
    const columns = Array.from({ length: 1 + this.below(3) }, () => this.#column(parents));
    return `create table ${name} (${key}, ${columns.join(", ")}) ${suffix}`;
  }

  #column(parents: readonly string[]): string {
    const deferred = this.pick(["", "deferrable initially deferred"]);
    const reference = `references ${this.pick(parents)} on delete ${this.pick(actions)}`;
    const name = this.#newName("c");
    const constraint = this.pick([
      ...constraints,
      `check (${name} != 3)`,
      `as (typeof(id)) ${this.pick(["stored", "virtual"])}`,
      parents.length > 0 ? `${reference} ${deferred}` : "",
    ]);
    return `${name} ${this.pick(types)} ${constraint}`;
  }

  #alter(table: Table): string {
    const column = this.pick(table.columns);
    const change = this.pick([
      `add ${this.#column([])}`,
      `add ${this.#column([])}`,
      `drop ${column}`,
      `rename ${column} to ${this.#newName("c")}`,
      `rename to ${this.#newName("t")}${table.name.endsWith("f") ? "f" : ""}`,
    ]);
    return `alter table ${table.name} ${change}`;
  }

  #createObject(table: Table, other: Table): string {
    const [name, column] = [this.#newName("o"), this.pick(table.columns)];
    const event = `${this.pick(["before", "after"])} ${this.pick(["insert", "update"])}`;
    const body = this.pick([
      `insert or ignore into ${other.name} (${this.pick(other.columns)}) values (new.${column})`,
      `delete from ${other.name} where ${this.pick(other.columns)} = new.${column}`,
      `select raise(${this.pick(["abort", "fail", "rollback"])}, 'no') where new.${column} = 5`,
    ]);
    return this.pick([
      `create ${this.pick(["", "unique"])} index ${name} on ${table.name} (${column})`,
      `create index ${name} on ${table.name} (length(${column}) desc) where ${column} > 2`,
      `create trigger ${name} ${event} on ${table.name} begin ${body}; end`,
      `create view ${name} as select * from ${table.name} where ${column} is not null`,
      `create table ${this.#newName("t")} as select * from ${table.name} limit 20`,
    ]);
  }

  #dropObject(): string {
    const type = this.pick(["index", "trigger", "view"]);
    return `drop ${type} ${this.pick(this.#namesOf(type)) ?? "if exists missing"}`;
  }

  #insert(table: Table, other: Table): string {
    const columns = table.columns.filter((_, at) => at === 0 || this.below(4) > 0);
    const start = `insert ${this.pick(conflicts)} into ${table.name} (${columns.join(", ")})`;
    if (this.below(6) === 0) {
      const copied = columns.map((_, at) => (at === 0 ? "n" : this.pick(other.columns)));
      const first = this.below(500);
      const rows = `with recursive s(n) as (select ${first} union all select n + 1 from s)`;
      const source = `(select * from ${other.name} ${orderOf(other)} limit 1)`;
      return `${rows} ${start} select ${copied.join(", ")} from s left join ${source} limit 25`;
    }
    const row = () => columns.map((_, at) => (at === 0 ? this.#key() : this.#value())).join(", ");
    const rows = Array.from({ length: 1 + this.below(4) }, () => `(${row()})`);
    const last = columns.at(-1);
    const upserts = [
      "on conflict do nothing",
      `on conflict do update set ${last} = excluded.${last}`,
    ];
    const upsert = this.pick(["", "", ...upserts]);
    return `${start} values ${rows.join(", ")} ${upsert} ${this.#returning()}`;
  }

  #update(table: Table): string {
    const column = this.pick(table.columns);
    const value = this.below(2) === 0 ? this.#value() : `${column} + 1`;
    const start = `update ${this.pick(conflicts)} ${table.name} set ${column} = ${value}`;
    return `${start} ${this.#where(table)} ${this.#returning()}`;
  }

  #select(table: Table, other: Table): string {
    const column = this.pick(table.columns);
    const joined = `${table.name} as x join ${other.name} as y`;
    const view = this.pick(this.#namesOf("view")) ?? table.name;
    const match = `where ${table.name} match 'tea' order by rank, rowid`;
    const all = `select * from ${table.name} ${table.name.endsWith("f") ? match : orderOf(table)}`;
    return this.pick([
      all,
      all,
      `select count(*) as n from ${view}`,
      `select count(*) as n from ${joined} on x.${column} = y.${this.pick(other.columns)}`,
      `select typeof(${column}) as t, sum(length(${column})) as n from ${table.name} group by 1`,
    ]);
  }

  #where({ columns }: Table): string {
    return `where ${this.pick(columns)} ${this.pick(["=", "<", ">", "is not"])} ${this.below(20)}`;
  }

  #returning(): string {
    return this.pick(["", "", "returning *"]);
  }

  /** After the largest rowid, SQLite would choose rowids at random. So keys are small. */
  #key(): string {
    return this.#bind(this.below(3) === 0 ? null : BigInt(this.below(40)));
  }

  #value(): string {
    const dice = this.below(20);
    if (dice < 8) return this.#bind(BigInt(this.below(12)));
    if (dice < 13) return this.#bind(this.pick(words));
    if (dice < 17) return this.#bind(this.pick([null, null, 0.5, -1e300, 2n ** 60n + 1n]));
    const [length, step] = [this.below(this.pick([10, 5000, 5000, 90_000])), this.below(255)];
    const pattern = Uint8Array.from({ length: 251 }, (_, at) => 32 + ((at * step) % 90));
    return this.#bind(new Uint8Array(Buffer.alloc(length, pattern)));
  }

  #bind(value: Input): string {
    this.#values.push(value);
    return "?";
  }

  #newName(prefix: string): string {
    this.#names += 1;
    return `${prefix}${this.#names}`;
  }

  /** The names of SQLite's own tables and indexes, and of those of FTS5, have an underscore. */
  #namesOf(type: string): string[] {
    const sql = "select name from sqlite_schema where type = ? and instr(name, '_') = 0 order by 1";
    const rows = this.#reference.prepare(sql).all(type);
    return rows.map(({ name }) => String(name));
  }

  #describe(name: string): Table {
    const rows = this.#reference.prepare("select name from pragma_table_info(?)").all(name);
    return { name, columns: rows.map((row) => String(row["name"])) };
  }
}

/** Without `order by`, the order of rows depends on the plan that a connection has chosen. */
function orderOf({ columns }: Table): string {
  return `order by ${columns.map((column) => `quote(${column})`).join(", ")}`;
}
