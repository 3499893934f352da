// Measures how much watches on one table slow down writes to another. Writes are cheapest on a
// single node with an in-memory log, so the relative overhead here is an upper bound for a real
// cluster.
import { openDatabase } from "@quorate/sqlite";
import { closedLoop } from "../load.ts";
import type { Benchmark, Sampler } from "../measure.ts";

const IN_FLIGHT = 64;
const note = "n".repeat(128);

const SCHEMA = `
  create table messages (id integer primary key, room integer, text text);
  create index messages_of_room on messages (room);
  with ids(id) as (select 1 union all select id + 1 from ids where id < 100000)
  insert into messages select id, id % 1000, hex(randomblob(50)) from ids;
  create table orders (id integer primary key, note text);`;

export const sqlWatchBenchmarks: readonly Benchmark[] = [0, 1000].map((count) => ({
  name: `watches-sql-${count}`,
  group: "watches-sql",
  unit: "writes/s",
  comparedTo: count === 0 ? undefined : "watches-sql-0",
  open: (resources) => writesBesideWatches(count, resources),
}));

async function writesBesideWatches(
  count: number,
  resources: AsyncDisposableStack,
): Promise<Sampler> {
  const db = resources.use(await openDatabase({ data: ":memory:", onEvent: () => {} }));
  await db.migrate([SCHEMA]);
  const write = () => db.sql`insert into orders (note) values (${note})`;
  const watchRoom = (room: number) =>
    db.watch`select * from messages where room = ${room} order by id desc limit 10`;
  const watches = Array.from({ length: count }, (_, room) => watchRoom(room));
  await Promise.all(watches.map((watch) => watch.next()));
  // Check at the end that every watch still sees writes. A watch that had stopped early would cost
  // nothing and skew the result.
  resources.defer(async () => {
    await db.sql`update messages set text = 'edited' where id > 99000`;
    const results = await Promise.all(watches.map((watch) => watch.next()));
    if (results.some(({ done }) => done)) {
      throw new Error("a watch ended before the benchmark finished");
    }
  });
  return async (sampleMs) => {
    const before = process.cpuUsage();
    const { completed, perSecond } = await closedLoop(write, IN_FLIGHT, sampleMs);
    const { user, system } = process.cpuUsage(before);
    return { value: perSecond, details: { cpu: [(user + system) / completed, "CPU µs/write"] } };
  };
}
