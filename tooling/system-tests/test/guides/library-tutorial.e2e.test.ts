// Follows docs/library/tutorial.md with real processes.
import { delimiter, dirname } from "node:path";
import { getProgram } from "@quorate/testkit/programs";
import { expect, test } from "vitest";
import { expectCommentedOutput, launch, setUpTutorial } from "../../src/guides/tutorial.ts";

type Server = ReturnType<typeof launch>;

const listeningOnPort = /Listening on port (\d+)\n/;

test("no votes are lost when the leader is killed, and it catches up after a restart", async () => {
  const { project, scripts } = await setUpTutorial("docs/library/tutorial.md");
  const [a = "", b = "", c = "", firstVotes = "", lastVote = "", reads = "", ...others] = scripts;
  expect(others).toEqual([]);
  const curl = await getProgram("curl");
  const env = { ...curl.env, PATH: `${dirname(curl.path)}${delimiter}${process.env["PATH"]}` };

  const servers = [a, b, c].map((script) => launch(project, script));
  const [portA = "", portB = ""] = await Promise.all(
    servers.map(({ waitFor }) => waitFor(listeningOnPort)),
  );
  await expectCommentedOutput(project, firstVotes, env);

  const leader = await waitForLeaderAmong(servers);
  await leader.interrupt();
  await waitForLeaderAmong(servers.filter((server) => server !== leader));
  // The tutorial says to vote through node b if node a was killed.
  const vote = leader.script === a ? lastVote.replace(portA, portB) : lastVote;
  await expectCommentedOutput(project, vote, env);

  await launch(project, leader.script).waitFor(listeningOnPort);
  await expectCommentedOutput(project, reads, env);
});

/** Waits until all of these servers have most recently named the same one of them as leader. */
async function waitForLeaderAmong(servers: readonly Server[]): Promise<Server> {
  const leaderSeenBy = ({ output }: Server) =>
    output()
      .match(/(?<=The leader is )\w+/g)
      ?.at(-1);
  const isLeader = ({ script }: Server) =>
    servers.every((server) => script.includes(`server.ts ${leaderSeenBy(server)} `));
  let leader: Server | undefined;
  await expect.poll(() => (leader = servers.find(isLeader))).toBeDefined();
  if (leader === undefined) throw new Error("no leader was elected");
  return leader;
}
