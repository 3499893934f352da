// A guard for jobs that run on their own timer, which ensures that only one node runs the job in
// each period.

export * from "@quorate/locks/interval";
