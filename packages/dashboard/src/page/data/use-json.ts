// Keeps a JSON response up to date. The dashboard polls instead of watching, because a watch would
// tie up one of the browser's few connections and count against the token's watch limit.

import { useEffect, useState } from "preact/hooks";
import { request, ResponseError } from "../requests.ts";

const MAX_ADDRESS_LENGTH = 4000;

/** Both fields are unset until the first response arrives. */
export type Loaded<Body> = { readonly body?: Body | undefined; readonly error?: unknown };

/** Returns the path of a stale read, which works on any node, even when there's no leader. */
export function readPath(query: string, input: object): string {
  const parameters = new URLSearchParams({ consistency: "stale", input: JSON.stringify(input) });
  return `v1/read/${query}?${parameters}`;
}

/**
 * Polls `path`, or does nothing if it's undefined. The previous body is kept while the node is
 * unreachable or busy, but is cleared if the node rejects the request.
 */
export function useJson<Body>(path: string | undefined, pollMs: number = 1000): Loaded<Body> {
  const [loaded, setLoaded] = useState<Loaded<Body> & { readonly path?: string }>({});
  useEffect(() => {
    if (path === undefined) return undefined;
    let isCurrent = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let body: Body | undefined;
    const poll = async (): Promise<void> => {
      let error: unknown;
      try {
        const response = await read(path);
        body = await response.json();
      } catch (caught) {
        error = caught;
        if (isRejection(caught)) body = undefined;
      }
      if (!isCurrent) return;
      setLoaded({ path, body, error });
      timer = setTimeout(() => void poll(), pollMs);
    };
    void poll();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [path, pollMs]);
  return loaded.path === path ? loaded : {};
}

/**
 * Uses GET where possible, because a POST through a proxy only works if the proxy is listed in
 * `http.hosts`. Falls back to POST when long keys in the query input would make the server reject
 * the URL.
 */
function read(path: string): Promise<Response> {
  if (path.length <= MAX_ADDRESS_LENGTH) return request(path);
  const url = new URL(path, location.href);
  const json = JSON.parse(url.searchParams.get("input") ?? "{}");
  url.searchParams.delete("input");
  return request(url.href, "POST", { json });
}

function isRejection(error: unknown): boolean {
  return error instanceof ResponseError && error.status < 500 && error.status !== 429;
}
