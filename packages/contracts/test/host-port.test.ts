// The parser of `host:port`, and the test for loopback on which unencrypted traffic depends.

import { expect, test } from "vitest";
import { formatHostPort, isLoopback, parseHostPort } from "../src/adapter-kit/host-port.ts";

test.each([
  ["10.0.0.2:7102", { host: "10.0.0.2", port: 7102 }],
  ["[::1]:7102", { host: "::1", port: 7102 }],
  ["[fe80::1%eth0]:7102", { host: "fe80::1%eth0", port: 7102 }],
  ["db.example:1", { host: "db.example", port: 1 }],
])("%s is parsed and formatted", (text, address) => {
  expect(parseHostPort(text)).toEqual(address);
  expect(formatHostPort(address)).toBe(text);
});

test.each(["", "db", "db:0", "db:65536", "::1:7102", "a,b:1", "user@db:1", "tcp://db:1"])(
  "%j is not an address",
  (text) => {
    expect(parseHostPort(text)).toBeUndefined();
  },
);

test.each(["LocalHost", "::1", "[::1]:80", "127.8.0.255:0", "nats://user:word@127.0.0.1"])(
  "%s is on loopback",
  (address) => {
    expect(isLoopback(address)).toBe(true);
  },
);

test.each([
  "",
  "[::]:80",
  "127.0.0.1.example:80",
  "127.0.0.256",
  "http://localhost:80@example.com",
  "http://example.com/@localhost",
])("%j is not on loopback", (address) => {
  expect(isLoopback(address)).toBe(false);
});
