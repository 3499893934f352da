// Fixtures for the witness tests. The server under test is n1, and its election timeout is 225 ms.

import type { Configuration, RaftOptions } from "../../src/index.ts";
import { acknowledgement, configurationEntry, following, leading } from "../rules/situations.ts";
import type { LoneServer } from "../support/lone-server.ts";

export const twoVoters: Configuration = { voters: ["n1", "n2"], learners: [] };
export const pair: Configuration = { ...twoVoters, ticket: "t1" };

/** Returns the options for a server whose log contains the given configuration. */
export function storing(configuration: Configuration): Parameters<typeof leading>[0] {
  return { witness: true, term: 1, log: [configurationEntry(1, configuration)] };
}

export function leaderOf(configuration: Configuration, options?: Partial<RaftOptions>): LoneServer {
  return leading({ ...storing(configuration), ...options });
}

export function followerIn(
  configuration: Configuration,
  options?: Partial<RaftOptions>,
): LoneServer {
  return following({ ...storing(configuration), ...options });
}

/** Processes the server's pending output, then returns its latest configuration. */
export function configurationOf(server: LoneServer): Configuration {
  server.messages();
  return server.raft.latestConfiguration.configuration;
}

/** Has n2 acknowledge the leader's entire log. */
export function acknowledge(server: LoneServer): void {
  server.tell(acknowledgement(server, "n2"));
}
