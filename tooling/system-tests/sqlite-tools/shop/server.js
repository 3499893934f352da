// A minimal shop that stores each request's path as an order and responds with its process ID.
import { createServer } from "node:http";
import createKnex from "knex";
import * as settings from "./knexfile.js";

const knex = createKnex({ ...settings });
await knex("orders").count();
if (process.env.RELEASE === "faulty") throw new Error("this release is faulty");

const server = createServer((request, response) => {
  const stored = knex("orders").insert({ item: request.url.slice(1) });
  void stored.then(() => response.end(String(process.pid)));
});
server.listen(Number(process.env.PORT), "127.0.0.1", () => console.log("the shop is open"));
