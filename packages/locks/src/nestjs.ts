// A guard for methods with `@Cron` or `@Interval` of `@nestjs/schedule`, which passes no due time to them.

import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { oncePer, type PeriodOptions } from "./interval.ts";
import type { Locks, Work } from "./locks.ts";

/**
 * Decorates a method so that one instance runs it in each period. The class needs a property `locks`. The method receives
 * `{ token, signal, dueAt }`; errors go to the logger of the scheduler.
 */
export function OncePer(options: Omit<PeriodOptions, "onError">) {
  checkArgument(shape.object({ name: shape.text, everyMs: shape.number }), "options", options);
  return (
    _prototype: { readonly locks: Locks },
    _name: string | symbol,
    descriptor: PropertyDescriptor,
  ): void => {
    const method = descriptor.value as Work; // the decorated method
    const onError = (error: unknown): never => {
      throw error;
    };
    function guarded(this: { readonly locks: Locks }): Promise<void> {
      checkArgument(shape.port("Locks", "runOnce"), "this.locks", this.locks);
      return oncePer(this.locks, { ...options, onError }, method.bind(this))();
    }
    // Inherits the metadata of decorators that were applied before, so their order does not matter.
    Object.setPrototypeOf(guarded, method);
    descriptor.value = guarded;
  };
}
