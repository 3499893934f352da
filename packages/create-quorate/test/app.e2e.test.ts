// Runs the applications of the templates as processes, and tests their routes, their input checks
// and their stop.
import { findFreePorts } from "@quorate/testkit/ports";
import { expect, test } from "vitest";
import { launch } from "./launch.ts";

const QUORATE_SECRET = crypto.getRandomValues(Buffer.alloc(32)).toString("base64");
const moreOfBooking: Record<string, object> = { sqlite: { bookedAt: expect.any(String) } };

test.each(["app", "sqlite"])(
  "alone, %s books a seat once, rejects wrong input, and exits with 0 at SIGTERM",
  async (template) => {
    const { request, printed, stop } = await launch(template);
    await printed("ready");
    const book = async (body: string) => (await request("/bookings", body)).status;

    expect((await request("/readyz")).status).toBe(200);
    expect(await book('{"seat": "12", "guest": "Ada"}')).toBe(201);
    expect(await book('{"seat": "12", "guest": "Ben"}')).toBe(409);
    const wrong = ["", "{", "null", "[]", '{"seat": 1}', '{"seat": "1", "guest": "A", "more": 1}'];
    const deep = "[".repeat(1000) + "]".repeat(1000);
    for (const body of [...wrong, deep]) expect([body, await book(body)]).toEqual([body, 400]);
    expect(await book(" ".repeat(5000))).toBe(413);
    expect((await request("/bookings/12")).body).toEqual({
      seat: "12",
      guest: "Ada",
      ...moreOfBooking[template],
    });
    expect((await request(`/bookings/${"1".repeat(5000)}`)).status).toBe(404);

    expect((await stop("SIGTERM")).exitCode).toBe(0);
  },
);

test("the page of sqlite receives each booking, and does not prevent the stop", async () => {
  const { url, request, printed, stop } = await launch("sqlite");
  await printed("ready");
  const page = await (await fetch(url)).text();
  const [, path] = /new EventSource\("(.+)"\)/.exec(page) ?? [];
  const { body } = await fetch(`${url}${path}`);
  const events = body?.pipeThrough(new TextDecoderStream()).getReader();
  expect((await events?.read())?.value).toBe("data: []\n\n");

  await request("/bookings", '{"seat": "12", "guest": "Ada"}');

  expect((await events?.read())?.value).toBe('data: [{"seat":"12","guest":"Ada"}]\n\n');
  const output: unknown = expect.not.stringMatching(/^\s+at /m);
  expect(await stop("SIGTERM")).toEqual({ exitCode: 0, output });
});

test("without its peers, app is not ready, and still exits with 0 at SIGTERM", async () => {
  const addresses = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const instance = await launch("app", {
    QUORATE_PEERS: addresses.join(),
    QUORATE_LISTEN: addresses[0] ?? "",
    QUORATE_SECRET,
  });
  await instance.printed("listening");

  expect((await instance.request("/readyz")).status).toBe(503);
  const output: unknown = expect.not.stringMatching(/QUORATE_CLOSED|^\s+at /m);
  expect(await instance.stop("SIGTERM")).toEqual({ exitCode: 0, output });
});

test("without its peers, sqlite waits, and still exits with 0 at SIGTERM", async () => {
  const addresses = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const instance = await launch("sqlite", {
    QUORATE_PEERS: addresses.join(),
    QUORATE_LISTEN: addresses[0] ?? "",
    QUORATE_SECRET,
  });
  await instance.printed("starting");

  const output: unknown = expect.not.stringMatching(/ready at|QUORATE_(CLOSED|ABORTED)|^\s+at /m);
  expect(await instance.stop("SIGTERM")).toEqual({ exitCode: 0, output });
});

test.each([
  [{ PORT: "http" }, "PORT must be a number"],
  [{ QUORATE_PEERS: "app.internal:7100" }, "openssl rand -base64 32"],
])("with the variables %j, app exits with the remedy", async (variables, remedy) => {
  const { ended } = await launch("app", variables);
  expect(await ended).toEqual({ exitCode: 1, output: expect.stringContaining(remedy) });
});
