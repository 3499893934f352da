// The public interface of @quorate/cli.

export { runProcess } from "./program/process.ts";
export { UsageError, type Cli } from "./program/cli.ts";
export { addClusterOptions, milliseconds, wholeNumber } from "./program/options.ts";
export { askCluster, connectClient, type Body, type ClusterRequest } from "./cluster/requests.ts";
export { nameText } from "./program/terminal.ts";
