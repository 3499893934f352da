// Keeps the response of a route current. The page polls, because a watch would occupy one of the
// few connections of a browser, and would count against the token's limit of watches.

import { useEffect, useState } from "preact/hooks";
import { request, ResponseError } from "../requests.ts";

const MAX_ADDRESS_LENGTH = 4000;

/** Both fields are absent until the first response. */
export type Loaded<Body> = { readonly body?: Body | undefined; readonly error?: unknown };

/**
 * Requests `path` again and again, unless it is undefined. If the node cannot be reached or is
 * busy, the previous body stays. If the node rejects the request, the body is dropped.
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
 * Prefers GET, because a POST through a proxy needs the proxy's name in `http.hosts`. But the input
 * of a query can contain keys so long that the server would reject the address.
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
