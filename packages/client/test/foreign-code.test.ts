// Frameworks, loggers and test runners look at every object. That must send no call.

import { inspect } from "node:util";
import type { State } from "@quorate/state";
import { expect, test, vi } from "vitest";
import { connect } from "../src/index.ts";

const nestHooks = [
  "onModuleInit",
  "onApplicationBootstrap",
  "onModuleDestroy",
  "beforeApplicationShutdown",
  "onApplicationShutdown",
];

const habits: Readonly<Record<string, (subject: object) => unknown>> = {
  "a promise resolves with it": async (subject) =>
    expect(await Promise.resolve(subject)).toBe(subject),
  "a logger prints it": (subject) => [
    JSON.stringify(subject),
    inspect(subject, { depth: null, getters: true }),
    "".concat(subject as never),
  ],
  "a test runner compares it": (subject) => {
    expect({ subject }).toEqual({ subject });
    expect(() => expect({ subject }).toEqual({ subject: 1 })).toThrow(/to deeply equal/);
  },
  "NestJS looks for hooks": (subject) => {
    for (const hook of nestHooks) expect(Reflect.get(subject, hook)).toBeUndefined();
  },
  "Vue and React look for markers": (subject) => {
    for (const marker of ["__v_raw", "$$typeof", "__esModule"]) {
      expect(Reflect.get(subject, marker)).toBeUndefined();
    }
  },
};

test.for(Object.entries(habits))("%s", async ([, habit]) => {
  const fetch = vi.fn<() => Promise<never>>();
  const token = "a-token-that-must-not-be-printed";
  await using client = connect<State>({ endpoints: ["http://127.0.0.1:1"], fetch, token });
  const groups = [client.call, client.read, client.watch, client.changes];
  const subjects = [client, ...groups, ...groups.map((group) => group["shop"] ?? {})];
  for (const subject of subjects) expect(inspect(await habit(subject))).not.toContain(token);
  expect(fetch).not.toHaveBeenCalled();
});
