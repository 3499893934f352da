// Runs the same random SQL on a cluster and on plain `node:sqlite`, and checks that the results
// match. Set QUORATE_SEED to try different seeds.

import { createHash } from "node:crypto";
import { DatabaseSync } from "node:sqlite";
import { codeOf } from "@quorate/contracts";
import { byDepth } from "@quorate/repo/depth";
import { seedsOf } from "@quorate/repo/seeds";
import { mulberry } from "@quorate/testkit/random";
import { describe, expect, it } from "vitest";
import type { Database, Executed, Queries } from "../../src/index.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { smallLimits } from "../support/steps.ts";
import { members, VirtualCluster } from "../support/virtual-cluster.ts";
import { type Generated, Generator } from "./generator.ts";

const seedCount = byDepth({ normal: 2, deepest: 200 });
const ACTIONS = 200;
const savepointStatements = ["savepoint s", "savepoint s", "rollback to s", "release s"];

type Outcome = { rows: unknown[]; changes: number } | { errcode: unknown; message: unknown };

describe("random SQL, schema changes included,", () => {
  it.each(seedsOf(seedCount))(
    "gives the same results as plain node:sqlite with the seed %i",
    async (seed) => {
      using plain = new DatabaseSync(":memory:");
      const node = { snapshots: { retainEntries: 0 }, limits: { maxCommandBytes: 65_536 } };
      const cluster = await VirtualCluster.start([], { limits: smallLimits, node });
      const random = mulberry(seed * 7919);
      const comparison = new Comparison(cluster, plain, new Generator(random, plain));

      for (let done = 0; done < ACTIONS; done += 1) await comparison.act();

      await comparison.compareDumps();
      await expectEqualFiles(cluster);
      expect(comparison.changedRows).toBeGreaterThan(0);
    },
  );
});

class Comparison {
  changedRows = 0;
  readonly #cluster: VirtualCluster;
  readonly #plain: DatabaseSync;
  readonly #generator: Generator;

  constructor(cluster: VirtualCluster, plain: DatabaseSync, generator: Generator) {
    this.#cluster = cluster;
    this.#plain = plain;
    this.#generator = generator;
  }

  async act(): Promise<void> {
    const cluster = this.#cluster;
    const db = cluster.member(this.#generator.pick(members));
    const dice = this.#generator.below(100);
    if (dice < 72) await cluster.settle(this.#compare(db, this.#generator.statement()));
    else if (dice < 84) await cluster.settle(this.#batch(db));
    else if (dice < 97) await cluster.settle(this.#transaction(db));
    else if (dice < 99) {
      await cluster.settle(db.node.raft.transferLeadership(undefined, { forward: true }));
    } else await cluster.crash(db.node.id).then(() => cluster.settle(cluster.start(db.node.id)));
  }

  async compareDumps(): Promise<void> {
    const tables = this.#plain.prepare("select name from sqlite_schema where type = 'table'").all();
    const queries = tables.map(({ name }) => `select * from ${String(name)}`);
    const schema = "select type, name, tbl_name, sql from sqlite_schema";
    for (const db of this.#cluster.running.values()) {
      for (const sql of [schema, "pragma user_version", ...queries]) {
        const { rows } = await this.#cluster.settle(db.execute(sql));
        const expected = sorted(this.#runPlain({ sql, values: [] }).rows);
        expectSame(sql, { actual: sorted(rows), expected });
      }
    }
  }

  async #compare(queries: Pick<Queries, "execute">, statement: Generated): Promise<void> {
    const expected = attempt(() => this.#runPlain(statement));
    const actual = await queries.execute(statement.sql, statement.values).then(resultOf, errorOf);
    expectSame(statement.sql, { actual, expected });
  }

  async #batch(db: Database): Promise<void> {
    const statements: Generated[] = [];
    const count = 1 + this.#generator.below(4);
    const expected = attempt(() => {
      this.#plain.exec("begin");
      const results = Array.from({ length: count }, () => {
        const statement = this.#generator.statement();
        statements.push(statement);
        return this.#runPlain(statement);
      });
      this.#plain.exec("commit");
      return results;
    });
    if (this.#plain.isTransaction) this.#plain.exec("rollback");
    const actual = await db.batch(() => statements).then((all) => all.map(resultOf), errorOf);
    expectSame(statements.map(({ sql }) => sql).join(";\n"), { actual, expected });
  }

  async #transaction(db: Database): Promise<void> {
    const [generator, plain] = [this.#generator, this.#plain];
    const rollback = new Error("roll back");
    plain.exec("begin");
    const ended = db.transaction(async (tx) => {
      for (let left = 1 + generator.below(8); left > 0 && plain.isTransaction; left -= 1) {
        const savepoint = { sql: generator.pick(savepointStatements), values: [] };
        await this.#compare(tx, generator.below(3) === 0 ? savepoint : generator.statement());
      }
      if (generator.below(4) === 0) throw rollback;
    });
    const thrown: unknown = await ended.catch((error: unknown) => error);
    if (thrown instanceof Error && thrown.name === "AssertionError") throw thrown;
    if (thrown !== rollback && !plain.isTransaction) {
      expectSame("commit", { actual: codeOf(thrown), expected: "QUORATE_TRANSACTION_LOST" });
    } else if (thrown !== rollback) {
      const expected = attempt(() => plain.exec("commit"));
      expectSame("commit", { actual: thrown && errorOf(thrown), expected });
    }
    if (plain.isTransaction) plain.exec("rollback");
  }

  #runPlain({ sql, values }: Generated): { rows: unknown[]; changes: number } {
    const statement = this.#plain.prepare(sql);
    statement.setReadBigInts(true);
    const rows = statement.all(...values).map(comparable);
    if (!/^(insert|update|delete|with)/.test(sql)) return { rows, changes: 0 };
    const changes = Number(this.#plain.prepare("select changes() as n").get()?.["n"]);
    this.changedRows += changes;
    return { rows, changes };
  }
}

function expectSame(sql: string, { actual, expected }: { actual: unknown; expected: unknown }) {
  expect({ sql, outcome: actual }).toEqual({ sql, outcome: expected });
}

function attempt<Value>(run: () => Value): Value | Outcome {
  try {
    return run();
  } catch (error) {
    return errorOf(error);
  }
}

function resultOf({ rows, changes }: Executed): Outcome {
  return { rows: rows.map(comparable), changes };
}

function errorOf(error: unknown): Outcome {
  const { errcode, details, message } = Object(error);
  return { errcode: errcode ?? details?.errcode, message };
}

/** Shortens blobs, and gives safe integers the type that `Database` returns. */
function comparable(row: unknown): unknown {
  const entries = Object.entries(Object(row)).map(([name, value]) => {
    if (value instanceof Uint8Array) return [name, createHash("sha1").update(value).digest("hex")];
    const isSafe = typeof value === "bigint" && Number.isSafeInteger(Number(value));
    return [name, isSafe ? Number(value) : value];
  });
  return Object.fromEntries(entries);
}

function sorted(rows: readonly unknown[]): string[] {
  const describeValue = (_name: string, value: unknown) =>
    typeof value === "bigint" ? `${value}n` : value;
  return rows.map((row) => JSON.stringify(comparable(row), describeValue)).toSorted();
}
