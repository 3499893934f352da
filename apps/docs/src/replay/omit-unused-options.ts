// Keeps the code of unused options out of the worker of the replay. Its nodes have fixed names,
// disks, a machine with `zeroCopy`, no logger and no archive, which a bundler cannot know.

const replacements: Readonly<Record<string, string>> = {
  "/contracts/src/internal/guard-machine.ts":
    "export const guardMachine = (machine) => machine, guardCalls = guardMachine;",
  "/contracts/src/internal/copy-value.ts": "export const copyValue = (value) => value;",
  "/raft/src/driver/forwarded-changes.ts":
    'export function ForwardedChanges() { throw new Error("the replay lacks forwardsChanges"); }',
  "/raft/src/monitor/logging.ts": "export const withLogging = (options) => options;",
  "/raft/src/archive/archive-work.ts":
    'export function ArchiveWork() { throw new Error("the replay lacks the option archive"); }',
  "/raft/src/members/peers/peer-discovery.ts":
    'export function PeerDiscovery() { throw new Error("the replay lacks the option peers"); }',
  "/raft/src/members/changes/policy.ts": `
    function unused() { throw new Error("the replay lacks the option voters"); }
    export { unused as voteChanges, unused as learnerChanges, unused as isNeeded };
    export { unused as areVotersHealthy, unused as lacksVoters };`,
  "/raft/src/members/changes/ready-learners.ts": "export class ReadyLearners { runs = []; }",
  "/raft/src/members/ephemeral.ts": `
    import { diskRules } from "./storage-rules.ts";
    export const storageRulesOf = () => diskRules;`,
};

/** A plugin for Vite. */
export const omitUnusedOptions = {
  name: "omit-unused-options",
  load(path: string): string | undefined {
    return Object.entries(replacements).find(([file]) => path.endsWith(file))?.[1];
  },
};
