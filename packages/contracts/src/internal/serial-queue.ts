// A minimal queue for running asynchronous calls one at a time.

/**
 * Creates a queue. The returned function waits for the previous call to settle before starting the
 * next one.
 */
export function serialQueue(): <Result>(call: () => Promise<Result>) => Promise<Result> {
  let last: Promise<unknown> = Promise.resolve();
  return (call) => {
    const result = last.then(call);
    last = result.catch(() => undefined);
    return result;
  };
}
