// The demo's command line: defaults, limits, and errors that list the valid values.
import { describe, expect, test } from "vitest";
import { parseOptions } from "../src/options.ts";
import { reportOf } from "../src/unattended.ts";

const defaults = {
  once: false,
  page: true,
  nodes: 3,
  transport: "tcp",
  storage: "file",
  network: "good",
  partitions: 0,
  seconds: 5,
  kills: 1,
} as const;

describe("options", () => {
  test("all have defaults", () => {
    expect(parseOptions([], true)).toEqual(defaults);
  });

  test("are read, also behind the separator that pnpm passes on", () => {
    const args = "-- --once --nodes 5 --transport tcp --storage file --seconds 2.5 --kills 3".split(
      " ",
    );
    expect(parseOptions(args, true)).toEqual({
      ...defaults,
      once: true,
      page: false,
      nodes: 5,
      seconds: 2.5,
      kills: 3,
    });
  });

  test("NATS and SQLite can be chosen", () => {
    const args = ["--transport", "nats", "--storage", "sqlite"];
    expect(parseOptions(args, true)).toEqual({ ...defaults, transport: "nats", storage: "sqlite" });
  });

  test("the network can be bad, and the leader be cut off", () => {
    const args = ["--network", "bad", "--partitions", "2"];
    expect(parseOptions(args, true)).toEqual({ ...defaults, network: "bad", partitions: 2 });
  });

  test("without a terminal the demo runs unattended", () => {
    expect(parseOptions([], false)).toMatchObject({ once: true, page: false });
  });

  test("the page comes with keys, and without them if it is asked for", () => {
    expect(parseOptions([], true)).toMatchObject({ once: false, page: true });
    expect(parseOptions(["--once", "--page"], true)).toMatchObject({ once: true, page: true });
  });

  test("the lasting cluster has the port and the folder that the README names", () => {
    expect(parseOptions(["--serve"], true)?.serve).toEqual({ port: 8101, data: "data/cluster" });
  });

  test("--help takes precedence", () => {
    expect(parseOptions(["--help"], true)).toBeUndefined();
  });

  test.each([
    [["--frob"], "--frob"],
    [["now"], "now"],
    [["--serve", "--once"], "`--once` can't be used with `--serve`"],
    [["--serve", "--port", "80"], "`--port` must be an integer from 1024 to 65000"],
    [["--serve", "--data", ""], "`--data` must be a directory"],
    [["--data", "kept"], "`--data` requires `--serve`"],
    [["--serve", "--data", "a/${USER}"], "contains a variable"],
    [["--nodes", "3", "--nodes=5"], "`--nodes` can only be given once"],
    [["--nodes"], "--nodes"],
    [["--nodes", "0"], "from 1 to 9"],
    [["--nodes", "2.5"], "from 1 to 9"],
    [["--nodes", ""], "from 1 to 9"],
    [["--kills", "-1"], "--kills"],
    [["--partitions", "101"], "`--partitions` must be an integer from 0 to 100"],
    [["--network", "hostile"], 'must be one of good, bad, not "hostile"'],
    [["--seconds", "0"], "greater than 0"],
    [["--transport", "carrier-pigeon"], 'must be one of tcp, tcp+tls, nats, not "carrier-pigeon"'],
    [["--storage", "floppy"], 'must be one of file, sqlite, not "floppy"'],
  ])("%j is a usage error", (args, message) => {
    expect(() => parseOptions(args, true)).toThrow(
      expect.objectContaining({
        code: "QUORATE_OPTIONS_INVALID",
        message: expect.stringContaining(message),
      }),
    );
  });
});

test("the report has exactly the published nodes", () => {
  const verdict = {
    holds: true,
    acknowledged: 12,
    lost: 0,
    duplicated: 0,
    stateHash: "abc",
    problems: [],
  };
  expect(JSON.stringify(reportOf(defaults, verdict, [300.4, 311.6, 900]))).toBe(
    '{"ok":true,"nodes":3,"transport":"tcp","storage":"file",' +
      '"acknowledged":12,"lost":0,"duplicated":0,"failover_ms":312,"state_hash":"abc"}',
  );
});
