// The pods of the templates can write only to their volume, so they have no /tmp.
import { expect, test } from "vitest";
import { buildImage, copyProject } from "../../src/deploy-files/projects.ts";

const PROGRAM = `
  import { openDatabase } from "@quorate/sqlite";
  await using db = await openDatabase({ data: process.argv[1] });
  await db.execute(\`create table posts as
    with recursive n(i) as (select 1 union all select i + 1 from n where i < 200)
    select hex(randomblob(500)) as body from n\`);
  await db.transaction((tx) => tx.execute("update posts set body = lower(body)"));
  await db.execute("vacuum");
  console.log("committed");`;

test.each(["/data/node", ":memory:"])(
  "a database in %s commits a large transaction in a read-only container",
  async (data) => {
    const shell = await copyProject("sqlite", { PROGRAM });
    const image = await buildImage(shell, "sqlite");
    const container = `docker run --rm --read-only --volume /data ${image}`;
    expect(await shell.run(`${container} node --eval "$PROGRAM" ${data}`)).toContain("committed");
  },
);
