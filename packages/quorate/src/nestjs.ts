// The guard that lets one node run each due time of a method of `@nestjs/schedule`.

export * from "@quorate/locks/nestjs";
