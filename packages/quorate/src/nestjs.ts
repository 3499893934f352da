// The guard that lets one instance run each due time of a method of `@nestjs/schedule`.

export * from "@quorate/locks/nestjs";
