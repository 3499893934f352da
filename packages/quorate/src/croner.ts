// The guard that lets one instance run each due time of a job of Croner.

export * from "@quorate/locks/croner";
