// node-cron integration, which ensures that each scheduled run of a task happens on only one node.

export * from "@quorate/locks/node-cron";
