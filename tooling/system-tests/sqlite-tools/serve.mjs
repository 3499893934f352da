// Loads one of the programs and exposes its functions to the test over HTTP. To call a function,
// send `POST /NAME` with the argument as a JSON body.
import { createServer } from "node:http";
import { json } from "node:stream/consumers";

const program = await import(`./programs/${process.argv[2]}.mjs`);

async function call(request) {
  try {
    const argument = await json(request);
    return { value: await program[request.url.slice(1)](argument) };
  } catch (error) {
    return { error: { name: error.name, code: error.code, stack: error.stack } };
  }
}

const server = createServer((request, response) => {
  void call(request).then((reply) => response.end(JSON.stringify(reply)));
});
// Never close idle connections, since that could race with the test's next request.
server.keepAliveTimeout = 0;
server.listen(Number(process.env.PORT), "127.0.0.1", () => console.log("listening"));
