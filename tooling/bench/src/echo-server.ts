// A server that sends back all that it receives. It shows the cost of HTTP and TCP themselves.
//
// Usage: `node echo-server.ts HTTP_PORT TCP_PORT`
import http from "node:http";
import net from "node:net";

const [httpPort, tcpPort] = process.argv.slice(2).map(Number);
const server = http.createServer((request, response) => {
  const chunks: Buffer[] = [];
  request.on("data", (chunk: Buffer) => chunks.push(chunk));
  request.on("end", () => {
    const body = Buffer.concat(chunks);
    response.writeHead(200, { "content-type": "application/json", "content-length": body.length });
    response.end(body);
  });
});
server.listen(httpPort, "127.0.0.1");
net
  .createServer({ noDelay: true }, (socket) => socket.on("error", () => {}).pipe(socket))
  .listen(tcpPort, "127.0.0.1");
