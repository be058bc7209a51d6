/**
 * Proxy between one device and the nodes, which loses a fifth of the requests and a fifth of the
 * answers, and cuts streams. The seed decides the fate of the n-th request of each route, so that
 * timing changes little. Only the files of the apps always arrive.
 */

import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, request, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { buffer } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";

const LOST = 0.2;
/** Part of the losses that the browser is not told of, so that it waits for its timeout. */
const SILENT = 0.15;
/** Lifetime that the apps are told for a token. They replace it 30 seconds before its end. */
const TOKEN_S = 40;

export class BadNetwork {
  /** Numbers of requests, of losses, and of tokens that a node has replaced. */
  readonly counts = { requests: 0, lost: 0, refreshes: 0, cut_streams: 0 };
  /** Error codes by which a node has rejected a login, a code or a token. */
  readonly lockouts: string[] = [];
  readonly #seed: string;
  readonly #nodes: string[];
  readonly #turns = new Map<string, number>();
  readonly #answered = new Set<string>();
  readonly #server = createServer((asked, answer) => {
    this.#carry(asked, answer).catch(() => answer.destroy());
  });
  #isDown = false;
  #trap: { route: string; body: RegExp; spring: () => void } | undefined;

  constructor(seed: string, nodes: string[]) {
    this.#seed = seed;
    this.#nodes = nodes;
    // The test itself fetches the files of the apps through a tunnel.
    this.#server.on("connect", ({ url }, client) => {
      if (!nodes.includes(`http://${url}`)) return void client.destroy();
      const { port, hostname } = new URL(`http://${url}`);
      const node = connect(Number(port), hostname, () => client.write("HTTP/1.1 200 OK\r\n\r\n"));
      for (const socket of [client, node]) socket.on("error", () => socket.destroy());
      client.pipe(node).pipe(client);
    });
  }

  async start(): Promise<{ server: string }> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return { server: `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}` };
  }

  close() {
    this.#server.close().closeAllConnections();
  }

  /**
   * Waits for the next such request that succeeds at a node, loses its answer, and then lets nothing
   * pass for `ms`.
   */
  async gapAfter(route: string, ms: number, body = /^/): Promise<{ over: Promise<void> }> {
    await new Promise<void>((spring) => {
      this.#trap = { route, body, spring };
    });
    const over = pause(ms).then(() => {
      this.#isDown = false;
      this.#server.closeAllConnections();
    });
    return { over };
  }

  /** Returns a number from 0 to 1 that follows from the seed and from how often it was asked. */
  #draw(subject: string): number {
    const turn = this.#turns.get(subject) ?? 0;
    this.#turns.set(subject, turn + 1);
    const hash = createHash("sha256").update(`${this.#seed} ${subject} ${turn}`).digest();
    return hash.readUInt32BE() / 2 ** 32;
  }

  #loses(subject: string, answer: ServerResponse, isCertain = false): boolean {
    if (this.#isDown) return true;
    const drawn = this.#draw(subject);
    if (drawn >= LOST && !isCertain) return false;
    this.counts.lost++;
    if (drawn >= LOST * SILENT) answer.destroy();
    return true;
  }

  async #carry(asked: IncomingMessage, answer: ServerResponse) {
    const url = new URL(asked.url ?? "");
    if (!this.#nodes.includes(url.origin)) return answer.destroy();
    const { method } = asked;
    const route = `${method} ${url.pathname.replace(/[a-z]{3}_\w{26}/g, "ID")}`;
    const isSpared = !/^\/(v1|map)\//.test(url.pathname);
    const body = await buffer(asked);
    if (!(isSpared || this.#isDown)) this.counts.requests++;
    if (!isSpared && this.#loses(`request ${route}`, answer)) return;
    const headers = { ...asked.headers, "accept-encoding": "identity" };
    const forwarded = request(url, { method, headers, agent: false }).end(body);
    forwarded.on("error", () => answer.destroy());
    const [said] = (await once(forwarded, "response")) as [IncomingMessage];
    const { "content-length": _, "transfer-encoding": __, ...rest } = said.headers;
    // The browser would repeat a request by itself if a reused connection broke.
    answer.writeHead(said.statusCode ?? 502, { ...rest, connection: "close" });
    if (rest["content-type"]?.includes("event-stream")) return this.#stream(route, said, answer);
    const content = await buffer(said);
    if (isSpared) return answer.end(content);
    if (said.statusCode === 401) this.lockouts.push(`${route}: ${content}`);
    const isDone = (said.statusCode ?? 502) < 300 && method !== "GET" && method !== "OPTIONS";
    const isFirst = isDone && this.#noteWrite(route, String(body));
    if (this.#loses(`answer ${route}`, answer, isFirst)) return;
    const text = content.toString("latin1").replace(/"expires_in":\d+/, `"expires_in":${TOKEN_S}`);
    return answer.end(text, "latin1");
  }

  /** Returns whether this is the first successful write of its route, whose answer is always lost. */
  #noteWrite(route: string, body: string): boolean {
    if (route.endsWith("/token/refresh")) this.counts.refreshes++;
    if (this.#trap?.route === route && this.#trap.body.test(body)) {
      this.#isDown = true;
      this.#trap.spring();
      this.#trap = undefined;
    }
    return this.#answered.size < this.#answered.add(route).size;
  }

  #stream(route: string, said: IncomingMessage, answer: ServerResponse) {
    const cut = () => {
      this.counts.cut_streams++;
      answer.destroy();
    };
    // The first streams are cut at once, so that every seed cuts some before their pages close.
    const longest = this.counts.cut_streams < 2 ? 500 : 30_000;
    const timer = setTimeout(cut, longest * this.#draw(`stream ${route}`));
    answer.on("close", () => {
      clearTimeout(timer);
      said.destroy();
    });
    said.on("data", (piece) => this.#isDown || answer.write(piece));
    said.on("close", () => answer.destroy()).on("error", () => undefined);
  }
}
