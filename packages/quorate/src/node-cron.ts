// Runs the jobs of node-cron on one instance.

export * from "@quorate/locks/node-cron";
