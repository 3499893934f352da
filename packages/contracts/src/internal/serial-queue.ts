// Keeps asynchronous calls from overlapping.

/** Returns a function that runs each call after the previous call has settled. */
export function serialQueue(): <Result>(call: () => Promise<Result>) => Promise<Result> {
  let last: Promise<unknown> = Promise.resolve();
  return (call) => {
    const result = last.then(call);
    last = result.catch(() => undefined);
    return result;
  };
}
