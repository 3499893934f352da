// The coordinator that lets one instance run each due time of a task of node-cron.

export * from "@quorate/locks/node-cron";
