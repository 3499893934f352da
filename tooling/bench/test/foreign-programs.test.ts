// A missing program stops only the benchmarks that need it.
import { expect, test } from "vitest";
import { checkVersionsToPublish, withoutMissingPrograms } from "../src/foreign-programs.ts";
import { buildHashicorpMember } from "../src/library/build-hashicorp.ts";
import type { Benchmark } from "../src/measure.ts";

const benchmark = (name: string, needs?: Benchmark["needs"]): Benchmark => ({
  name,
  unit: "x",
  needs,
  open: () => () => 1,
});

test("a benchmark without its program is left out, and the reason is reported", async () => {
  const all = [
    benchmark("ours"),
    benchmark("rate", ["etcd", "h2load"]),
    benchmark("idle", ["etcd"]),
  ];
  const reports: string[] = [];
  const provide = async (name: string) => {
    if (name === "h2load") throw new Error("h2load is not installed");
  };

  const left = await withoutMissingPrograms(all, (text) => reports.push(text), provide);

  expect(left.map(({ name }) => name)).toEqual(["ours", "idle"]);
  expect(reports).toEqual(["skipping rate:\nh2load is not installed"]);
});

test("without Go, the reason names the packages to install", async () => {
  const withoutGo = { PATH: import.meta.dirname };
  await expect(buildHashicorpMember(withoutGo)).rejects.toThrow("apt install golang-go");
});

test("figures beside an etcd before 3.5 are not published", () => {
  expect(() => checkVersionsToPublish(["etcd 3.4.23"])).toThrow("etcd 3.5 or later");
  expect(() => checkVersionsToPublish(["h2load 3.4.0", "etcd 3.5.16"])).not.toThrow();
});
