// What an application adds to the command line: commands, rejections, routes and middleware.

import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { defineState, rejection } from "@quorate/state";
import { expect, test } from "vitest";
import { checkCliOptions, type CliOptions } from "../../src/cli-options.ts";
import { startService } from "../../src/service/start-service.ts";
import { reaching, runProgram } from "../support/run.ts";

const seats = defineState({
  tables: {},
  commands: { book: (_tables, seat: string) => rejection("EXPIRED", { seat }) },
  queries: {},
});

type Cinema = CliOptions<{ seats: typeof seats }> & { state: { seats: typeof seats } };

const cinema: Cinema = {
  name: "cinema",
  version: "1.0.0",
  state: { seats },
  describeRejection: (code) => `The offer has ${code.toLowerCase()}.`,
  commands(cli) {
    cli.program.command("book").action(async () => {
      await cli.write((call) => call.seats.book("7a"));
    });
  },
};

function start(definition: Cinema) {
  return startService(definition, {
    access: "open",
    cluster: "test",
    id: "n1",
    members: { n1: { http: "http://n1.test" } },
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("n1"),
    http: { hosts: ["n1.test"] },
  });
}

test("describeRejection explains a rejection with a code of the application", async () => {
  await using service = await start(cinema);
  await service.node.ready();
  const argv = ["book", "--endpoints", "n1.test", "-o", "json"];
  const { exitCode, stdout, stderr } = await runProgram(
    cinema,
    argv,
    reaching({ "n1.test": service }),
  );
  expect(stderr).toBe(
    "error: EXPIRED: The offer has expired.\n  The rejected call didn't change anything.\n",
  );
  expect(JSON.parse(stdout)).toMatchObject({ error: { details: { seat: "7a" } } });
  expect(exitCode).toBe(1);
});

test("the name of the program is the title of its OpenAPI document", async () => {
  await using service = await start(cinema);
  const response = await service.handle(new Request("http://n1.test/openapi.json"));
  expect(await response.json()).toMatchObject({ info: { title: "cinema" } });
});

test("the option beforeAuthentication reaches the HTTP port", async () => {
  const definition: Cinema = {
    ...cinema,
    beforeAuthentication: [(c) => Promise.resolve(c.text("closed", 503))],
  };
  checkCliOptions(definition);
  await using service = await start(definition);
  const response = await service.handle(new Request("http://n1.test/v1/status"));
  expect(await response.text()).toBe("closed");
});

test("a function that returns the module of the routes is rejected with the remedy", async () => {
  const routes = () => Promise.resolve({ routes: {} } as never);
  await expect(start({ ...cinema, routes })).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    hint: expect.stringContaining("rather than its module"),
  });
});

test("the program waits for an async function that adds commands", async () => {
  const commands: Cinema["commands"] = async ({ program }) => {
    await Promise.resolve();
    program.command("late");
  };
  expect((await runProgram({ ...cinema, commands }, ["--help"])).stdout).toMatch(/^ +late /m);
});
