// An HTTP server that echoes each request body, used as a baseline for the overhead of HTTP itself.
//
// Usage: `node echo-server.ts PORT`
import http from "node:http";

const port = Number(process.argv[2]);
const server = http.createServer((request, response) => {
  const chunks: Buffer[] = [];
  request.on("data", (chunk: Buffer) => chunks.push(chunk));
  request.on("end", () => {
    const body = Buffer.concat(chunks);
    response.writeHead(200, { "content-type": "application/json", "content-length": body.length });
    response.end(body);
  });
});
// The benchmarks keep their connections open between samples.
server.keepAliveTimeout = 0;
server.listen(port, "127.0.0.1");
