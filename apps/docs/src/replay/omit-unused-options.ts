// Keeps the code of two options out of the worker of the replay. Its nodes have fixed names and no
// logger, which a bundler cannot know.

const replacements: Readonly<Record<string, string>> = {
  "/raft/src/monitor/logging.ts": "export const withLogging = (options) => options;",
  "/raft/src/members/peers/peer-discovery.ts":
    'export function PeerDiscovery() { throw new Error("the replay lacks the option peers"); }',
};

/** A plugin for Vite. */
export const omitUnusedOptions = {
  name: "omit-unused-options",
  load(path: string): string | undefined {
    return Object.entries(replacements).find(([file]) => path.endsWith(file))?.[1];
  },
};
