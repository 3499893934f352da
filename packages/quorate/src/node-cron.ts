// The coordinator that lets one node run each due time of a task of node-cron.

export * from "@quorate/locks/node-cron";
