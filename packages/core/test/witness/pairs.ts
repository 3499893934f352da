// Situations for the tests of this folder. The server is n1, and its election timeout is 225 ms.

import type { Configuration, RaftOptions } from "../../src/index.ts";
import { acknowledgement, configurationEntry, following, leading } from "../rules/situations.ts";
import type { LoneServer } from "../support/lone-server.ts";

export const twoVoters: Configuration = { voters: ["n1", "n2"], learners: [] };
export const pair: Configuration = { ...twoVoters, ticket: "t1" };

/** Returns the options of a server whose log has this configuration. */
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

/** Ends the turn, and returns the configuration in use. */
export function configurationOf(server: LoneServer): Configuration {
  server.messages();
  return server.raft.latestConfiguration.configuration;
}

/** Lets n2 acknowledge the whole log. */
export function acknowledge(server: LoneServer): void {
  server.tell(acknowledgement(server, "n2"));
}
