// Waits until members count: they respond to the leader, have caught up, and have the vote that they are due.

import { setTimeout as pause } from "node:timers/promises";
import { isQuorateError, QuorateError } from "@quorate/contracts";
import type { ListedMember } from "@quorate/server/http";
import { askCluster } from "./cluster-calls.ts";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";
import type { SharedValues } from "./options.ts";
import type { BodyFacts } from "./problem-body.ts";

const DEFAULT_TIMEOUT_MS = 60_000;
const POLL_MS = 100;
/** Under load no member has the whole log. It has caught up if it lacks only commits that are younger than this. */
const MAX_LAG_MS = 1000;

/** Returns the list of members once `ids`, or all members if it is empty, count. Rejects with `QUORATE_MEMBER_BEHIND`. */
export async function waitForMembers(io: CliIo, values: SharedValues, ids: readonly string[]): Promise<BodyFacts> {
  const { timeoutMs = DEFAULT_TIMEOUT_MS } = values;
  const startMs = performance.now();
  let obstacles = "";
  let printed = "";
  for (let waitedMs = 0; waitedMs < timeoutMs; waitedMs = performance.now() - startMs) {
    const request = { method: "GET", path: "/v1/cluster/members" } as const;
    const answer = await askCluster(io, { ...values, timeoutMs: timeoutMs - waitedMs }, request).catch(
      (error: unknown) => {
        // The time may end during a request. The last obstacle is then the better explanation.
        if (obstacles === "" || !isQuorateError(error) || error.code !== "QUORATE_UNREACHABLE") throw error;
      },
    );
    if (answer === undefined) break;
    const found = obstaclesIn(answer.body, ids, waitedMs).join("; ");
    if (found === "") return answer.body;
    obstacles = found;
    if (io.isTerminal && waitedMs > MAX_LAG_MS && found !== printed) {
      io.stderr(`waiting: ${found}\n`);
      printed = found;
    }
    await pause(POLL_MS);
  }
  throw new QuorateError({
    code: "QUORATE_MEMBER_BEHIND",
    message: `After ${timeoutMs} ms, ${obstacles}.`,
    hint: "Run quorate doctor for the cause, or wait longer with quorate members wait. A change that was made stays in effect.",
  });
}

/** Returns the members in an answer. Throws `QUORATE_ANSWER_INVALID`. */
export function membersIn({ members }: BodyFacts): readonly ListedMember[] {
  // The service writes this list; `schemaVersion` identifies its format.
  if (Array.isArray(members)) return members as readonly ListedMember[];
  throw new QuorateError({
    code: "QUORATE_ANSWER_INVALID",
    message: "The response contains no list of members.",
    hint: "Check that the endpoint is a Quorate node of this version.",
  });
}

function obstaclesIn(answer: BodyFacts, ids: readonly string[], waitedMs: number): readonly string[] {
  const members = membersIn(answer);
  const known = members.map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown !== undefined) throw new UsageError(`${unknown} is not a member`, `The members are ${known.join(", ")}.`);
  const awaited = members.filter(({ id }) => ids.length === 0 || ids.includes(id));
  const obstacles = awaited.flatMap((member) => obstacleOf(member, waitedMs) ?? []);
  return answer["committed"] === true ? obstacles : [...obstacles, "a change of the members is not committed"];
}

function obstacleOf(member: ListedMember, waitedMs: number): string | undefined {
  const { id, store, promotes, matchIndex, lastContactMs = Infinity, lagMs = Infinity } = member;
  // An earlier response may have come from the disk that was just replaced.
  const responds = lastContactMs < Math.min(waitedMs, MAX_LAG_MS);
  if (!responds) return store === "replaced" ? `${id} waits for its readmission` : `${id} does not respond`;
  if (matchIndex === 0 || lagMs >= MAX_LAG_MS) return `${id} has not caught up`;
  return promotes ? `${id} waits for its promotion` : undefined;
}
