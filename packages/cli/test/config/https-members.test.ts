// A member behind a proxy advertises the URL of the proxy, and listens on another address.

import { expect, test } from "vitest";
import { checkConfig } from "../../src/config/check.ts";

function check(http: string, listen?: { readonly http: string }) {
  const members = { n1: { peer: "127.0.0.1:7101", http } };
  return checkConfig(
    { cluster: "demo", id: "n1", data: "data", members, listen, access: "open" },
    "n1.json",
  );
}

test.each([
  ["https://n1.example", { host: "n1.example", port: 443, isTls: true }],
  ["https://[2001:db8::1]:8443/", { host: "2001:db8::1", port: 8443, isTls: true }],
  ["http://n1.example", { host: "n1.example", port: 80 }],
])("%s is an address of a member", (http, address) => {
  const { config } = check(http, { http: "127.0.0.1:8101" });
  expect(config.members["n1"]?.http).toEqual(address);
  expect(config.listen.http).toEqual({ host: "127.0.0.1", port: 8101 });
});

test("an address may have a path, if the node listens behind its proxy", () => {
  const http = "http://shop.example/quorate/";
  const { config } = check(http, { http: "127.0.0.1:8101" });
  expect(config.members["n1"]?.http).toEqual({ host: "shop.example", port: 80, path: "/quorate" });
  expect(() => check(http)).toThrow(/listen\.http: required because/);
});

test.each([
  [
    "https://n1.example/?a",
    /members\.n1\.http: "https:\/\/n1\.example\/\?a" is not a valid address/,
  ],
  ["https://user@n1.example", /is not a valid address/],
  ["ftp://n1.example", /is not a valid address/],
  ["https://0.0.0.0:1", /is a wildcard address/],
])("%s is not an address of a member", (http, message) => {
  expect(() => check(http, { http: "127.0.0.1:8101" })).toThrow(message);
});

test("a node needs a certificate or, behind a proxy, an address to listen on", () => {
  expect(() => check("https://n1.example")).toThrow(
    /^n1\.json: http\.tls: required because .*https:\/\//,
  );
});
