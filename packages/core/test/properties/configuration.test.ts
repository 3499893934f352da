// Property tests that check membership changes against a simple set-based model, and check that
// configurations survive encoding and decoding.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isJoint } from "../../src/data/configuration.ts";
import { applyChanges } from "../../src/data/membership-change.ts";
import { firstStep, withoutOutgoing } from "../../src/rules/membership.ts";
import {
  type Configuration,
  decodeConfiguration,
  encodeConfiguration,
  type MembershipChange,
} from "../../src/index.ts";

const id = fc.constantFrom("a", "b", "c", "d", "e");
const configurations: fc.Arbitrary<Configuration> = fc
  .tuple(fc.subarray(["a", "b", "c", "d", "e"], { minLength: 1 }), fc.func(fc.boolean()))
  .map(([members, isVoter]) => {
    const voters = members.filter((member, position) => position === 0 || isVoter(member));
    return { voters, learners: members.filter((member) => !voters.includes(member)) };
  });
const change: fc.Arbitrary<MembershipChange> = fc.oneof(
  fc.record({ type: fc.constantFrom("addLearner", "promote", "demote", "remove"), id } as const),
  fc.record({
    type: fc.constant("readmit"),
    id,
    incarnation: fc.string({ minLength: 1 }),
  } as const),
  fc.record({ type: fc.constant("move"), id, address: fc.string() } as const),
  fc.record({ type: fc.constant("prioritize"), id, priority: fc.nat(100) } as const),
);
const changes: fc.Arbitrary<readonly MembershipChange[]> = fc.array(change, {
  minLength: 1,
  maxLength: 4,
});

const order = ["addLearner", "readmit", "promote", "demote", "move", "prioritize", "remove"];

/** Returns true if any two of the changes affect the same server in conflicting ways. */
function areContradictory(steps: readonly MembershipChange[]): boolean {
  const aspects = steps.flatMap(({ type, id: of }) => {
    if (type === "addLearner") return [`${of} added`, `${of} moved`];
    if (type === "move") return [`${of} moved`];
    if (type === "prioritize") return [`${of} prioritized`];
    const all = [`${of} added`, `${of} moved`, `${of} prioritized`, `${of} voting`];
    return type === "remove" ? all : [`${of} voting`];
  });
  return new Set(aspects).size < aspects.length;
}

/**
 * The reference model. Returns each server's role after the changes, or undefined if any change is
 * invalid.
 */
function naive(
  from: Configuration,
  listed: readonly MembershipChange[],
): Map<string, "voter" | "learner"> | undefined {
  if (areContradictory(listed)) return undefined;
  const steps = listed.toSorted((a, b) => order.indexOf(a.type) - order.indexOf(b.type));
  const roles = new Map<string, "voter" | "learner">();
  for (const voter of from.voters) roles.set(voter, "voter");
  for (const learner of from.learners) roles.set(learner, "learner");
  for (const step of steps) {
    const role = roles.get(step.id);
    const any = role ?? "nobody";
    const fits = {
      addLearner: undefined,
      promote: "learner",
      demote: "voter",
      remove: any,
      readmit: any,
      move: any,
      prioritize: any,
    };
    if (role !== fits[step.type]) return undefined;
    if (step.type === "move" || step.type === "prioritize") continue;
    if (step.type === "remove") roles.delete(step.id);
    else roles.set(step.id, step.type === "promote" ? "voter" : "learner");
  }
  return [...roles.values()].includes("voter") ? roles : undefined;
}

test("membership changes produce the same roles and rejections as the model", async () => {
  await fc.assert(
    fc.property(configurations, changes, (from, steps) => {
      const result = applyChanges(from, steps, (member) => `store of ${member}`);
      const roles = naive(from, steps);
      const withRole = (wanted: string) =>
        [...(roles ?? [])].filter(([, role]) => role === wanted).map(([name]) => name);
      const expected = roles && {
        voters: withRole("voter").toSorted(),
        learners: withRole("learner").toSorted(),
      };
      const sorted = "invalid" in result ? undefined : sortedMembers(result);
      expect(sorted).toEqual(expected);
    }),
    { numRuns: 1_000 },
  );
});

test("P84 the order in which changes are listed doesn't matter", async () => {
  const shuffled = changes.chain((steps) =>
    fc.tuple(fc.constant(steps), fc.shuffledSubarray([...steps], { minLength: steps.length })),
  );
  await fc.assert(
    fc.property(configurations, shuffled, (from, [steps, others]) => {
      const heard = (member: string) => `store of ${member}`;
      expect(applyChanges(from, others, heard)).toEqual(applyChanges(from, steps, heard));
    }),
    { numRuns: 1_000 },
  );
});

test("majorities of consecutive configurations always overlap", async () => {
  const majorities = ({ voters, outgoing = voters }: Configuration) =>
    subsets(["a", "b", "c", "d", "e"]).filter((some) =>
      [voters, outgoing].every(
        (side) => 2 * side.filter((member) => some.includes(member)).length > side.length,
      ),
    );
  await fc.assert(
    fc.property(configurations, changes, (from, steps) => {
      const to = applyChanges(from, steps, (member) => `store of ${member}`);
      if ("invalid" in to) return;
      const first = firstStep(from, to);
      const path = isJoint(first) ? [from, first, withoutOutgoing(first)] : [from, first];
      for (const [position, next] of path.slice(1).entries()) {
        const before = path[position] ?? from;
        for (const one of majorities(before)) {
          for (const other of majorities(next)) {
            expect(one.some((member) => other.includes(member))).toBe(true);
          }
        }
      }
    }),
    { numRuns: 100 },
  );
});

test("a configuration with arbitrary IDs survives encoding and decoding", async () => {
  const name = fc.string({ minLength: 1, unit: "grapheme" });
  const some = fc.record({ voters: fc.array(name, { minLength: 1 }), learners: fc.array(name) });
  await fc.assert(
    fc.property(some, (configuration) => {
      expect(decodeConfiguration({ data: encodeConfiguration(configuration) })).toEqual(
        configuration,
      );
    }),
  );
});

test.each([
  "",
  "{",
  "null",
  "[]",
  "{}",
  '{"voters":[],"learners":[]}',
  '{"voters":[1],"learners":[]}',
  '{"voters":["a"]}',
])("%j is not a valid configuration", (text) => {
  expect(decodeConfiguration({ data: new TextEncoder().encode(text) })).toBeUndefined();
});

function sortedMembers({ voters, learners }: Configuration): Configuration {
  return { voters: voters.toSorted(), learners: learners.toSorted() };
}

function subsets(list: readonly string[]): readonly (readonly string[])[] {
  return list.reduce<readonly (readonly string[])[]>(
    (found, item) => [...found, ...found.map((subset) => [...subset, item])],
    [[]],
  );
}
