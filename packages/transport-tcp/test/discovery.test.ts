// Names are resolved by a real DNS server, and a server learns the address at which it is reached.

import { networkInterfaces } from "node:os";
import { systemClock } from "@quorate/contracts";
import { type DnsServer, startDnsServer } from "@quorate/testkit/dns-server";
import { eventually } from "@quorate/testkit/eventually";
import { describe, expect, test } from "vitest";
import { Names } from "../src/names.ts";
import type { SystemNames } from "../src/system-names.ts";
import { addressOf, beat, discoveryOf, Stage } from "./stage.ts";

const timeouts = { handshakeMs: 60_000, keepAliveMs: 1, idleMs: 2, frameMs: 1 };
const lookupFailed = { code: "QUORATE_LOOKUP_FAILED" };

function namesOf(dns: DnsServer, system: Partial<SystemNames> = {}, handshakeMs = 60_000): Names {
  const settings = {
    dnsServers: [dns.address],
    clock: systemClock,
    timeouts: { ...timeouts, handshakeMs },
  };
  return new Names(settings, async () => ({ hosts: "", resolvConf: "", ...system }));
}

describe("resolve", () => {
  test("returns the A and AAAA records of this moment, sorted", async () => {
    await using dns = await startDnsServer();
    const names = namesOf(dns);
    expect(await names.resolve("app.test:7")).toEqual([]);
    dns.records.set("app.test", ["10.0.0.2", "fd00::1", "10.0.0.1"]);
    expect(await names.resolve("app.test:7")).toEqual(["10.0.0.1:7", "10.0.0.2:7", "[fd00::1]:7"]);
    dns.records.set("app.test", ["fd00::2"]);
    expect(await names.resolve("app.test:7")).toEqual(["[fd00::2]:7"]);
  });

  test("returns the addresses and ports of an SRV name", async () => {
    await using dns = await startDnsServer();
    dns.records.set("_raft._tcp.app.test", [
      { target: "a.test", port: 1 },
      { target: "a.test", port: 2 },
      { target: "gone.test", port: 3 },
      { target: "localhost", port: 4 },
    ]);
    dns.records.set("a.test", ["10.0.0.1"]);
    const found = await namesOf(dns).resolve("_raft._tcp.app.test");
    expect(found).toEqual(["10.0.0.1:1", "10.0.0.1:2", "127.0.0.1:4"]);
  });

  test.each([
    { name: "app:7", record: "app.shop.svc.cluster.local" },
    { name: "app.other:7", record: "app.other.svc.cluster.local" },
    { name: "app.example.com:7", record: "app.example.com" },
  ])("finds $name with the search domains of Kubernetes", async ({ name, record }) => {
    await using dns = await startDnsServer();
    const resolvConf = "search shop.svc.cluster.local svc.cluster.local\noptions ndots:5\n";
    dns.records.set("app", ["10.9.9.9"]);
    dns.records.set(record, ["10.0.0.1"]);
    expect(await namesOf(dns, { resolvConf }).resolve(name)).toEqual(["10.0.0.1:7"]);
  });

  test("skips a search domain that fails, but only if another name has records", async () => {
    await using dns = await startDnsServer();
    const names = namesOf(dns, { resolvConf: "search broken.lan\noptions ndots:5" });
    dns.treat = (_type, name) => (name.endsWith("broken.lan") ? "fail" : "answer");
    await expect(names.resolve("app.test:7")).rejects.toMatchObject(lookupFailed);
    dns.records.set("app.test", ["10.0.0.1"]);
    expect(await names.resolve("app.test:7")).toEqual(["10.0.0.1:7"]);
  });

  test("takes a name of the hosts file from there, and prefers IPv4", async () => {
    await using dns = await startDnsServer();
    const hosts = "fd00::1 db\n10.0.0.1\tdb.lan DB # was 10.0.0.2\n# 10.0.0.3 db\nfd00::2 six";
    const names = namesOf(dns, { hosts });
    expect(await names.resolve("db:7")).toEqual(["10.0.0.1:7"]);
    expect(await names.resolve("six:7")).toEqual(["[fd00::2]:7"]);
    expect(await names.resolve("localhost:7")).toEqual(["127.0.0.1:7"]);
    expect(dns.asked).toEqual([]);
  });

  test("rejects if the query for one family fails", async () => {
    await using dns = await startDnsServer();
    dns.records.set("app.test", ["10.0.0.1"]);
    dns.treat = (type) => (type === "AAAA" ? "fail" : "answer");
    await expect(namesOf(dns).resolve("app.test:7")).rejects.toMatchObject(lookupFailed);
  });

  test("rejects if DNS is silent", async () => {
    await using dns = await startDnsServer();
    dns.treat = () => "ignore";
    await expect(namesOf(dns, {}, 20).resolve("app.test:7")).rejects.toMatchObject({
      ...lookupFailed,
      message: expect.stringContaining("no response from any DNS server"),
    });
  });

  test("rejects a name without a port, and shows the valid forms", async () => {
    await using dns = await startDnsServer();
    await expect(namesOf(dns).resolve("app.test")).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      hint: expect.stringContaining("app.internal:7100"),
    });
  });
});

describe("a transport with dnsServers", () => {
  test("dials the names of peers through them", async () => {
    await using dns = await startDnsServer();
    await using stage = new Stage();
    const n1 = await stage.start("n1", { dnsServers: [dns.address], insecure: true });
    const n2 = await stage.start("n2");
    dns.records.set("n2.test", ["127.0.0.1"]);
    n1.transport.setPeers(new Map([["n2", `n2.test:${addressOf(n2).port}`]]));
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(n2.messages).toHaveLength(1));
    expect(await discoveryOf(n1).resolve("n2.test.:7")).toEqual(["127.0.0.1:7"]);
  });

  test("occupies no thread while DNS hangs, and ends its lookups at close", async () => {
    await using dns = await startDnsServer();
    await using stage = new Stage();
    dns.treat = () => "ignore";
    const n1 = await stage.start("n1", { dnsServers: [dns.address], insecure: true });
    n1.transport.setPeers(new Map([["n2", "n2.test.:7"]]));
    const lookup = discoveryOf(n1).resolve("app.test.:7");
    await eventually(() => expect(new Set(dns.asked)).toEqual(new Set(["n2.test", "app.test"])));
    expect(process.getActiveResourcesInfo()).not.toContain("GetAddrInfoReqWrap");
    await Promise.all([expect(lookup).rejects.toMatchObject(lookupFailed), n1.transport.close()]);
  });

  test("rejects a node that is not an IP address", async () => {
    await using stage = new Stage();
    expect(() => stage.make({ dnsServers: ["dns.test"] })).toThrow(/dnsServers must be/);
  });
});

describe("the own address", () => {
  const hasIpv6 = Object.values(networkInterfaces()).some((each) =>
    each?.some(({ address }) => address === "::1"),
  );

  test.each(hasIpv6 ? ["127.0.0.1", "[::1]"] : ["127.0.0.1"])(
    "of a node on all interfaces is the local address of its connection to %s",
    async (host) => {
      await using stage = new Stage();
      const everywhere = { listen: { host: "::", port: 0 }, insecure: true };
      const n1 = await stage.start("n1", everywhere);
      const n2 = await stage.start("n2", everywhere);
      expect(await discoveryOf(n1).identify(`${host}:${addressOf(n2).port}`)).toEqual({
        nodeId: "n2",
        ownAddress: `${host}:${addressOf(n1).port}`,
        isCopy: false,
      });
    },
  );
});
