/**
 * Fake server with the routes of the API and event streams. The web apps can be developed and
 * tested with it, without building a node.
 *
 * Each app has its own part, which is a table from routes to functions. They store their data in
 * variables.
 */

import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { Route, StreamRoute } from "../../src/core/api/requests.ts";
import type { CourierOnMap, ErrorCode, Event, Problem, Routes } from "../../src/core/schema.ts";

/** Request to the fake server, with parameters and body of its route. */
export type Ask<R extends Route> = {
  path: Record<keyof Routes[R]["path"], string>;
  query: Partial<Record<keyof Routes[R]["query"], string>>;
  body: Routes[R]["body"];
  /** Account that sends the request. Empty if there is no login. */
  account: string;
  headers: IncomingMessage["headers"];
};
/** Event stream that a page has opened. */
export type Stream = {
  tell: (event: Partial<Event> & { type: string }) => void;
  position: (courier: CourierOnMap) => void;
  state: (state: object) => void;
  close: () => void;
  onClose: (act: () => void) => void;
};
/** Answers for the routes of one app. */
export type Part = {
  [R in Exclude<Route, StreamRoute>]?: (ask: Ask<R>) => Routes[R]["answer"];
} & { [R in StreamRoute]?: (ask: Ask<R>, stream: Stream) => void };

/** Returns files that are not part of the API, such as pages and map tiles. */
export type Files = (
  path: string,
  query?: URLSearchParams,
) => { body: string | Buffer; headers: Record<string, string>; status?: number } | undefined;

/**
 * Error that a function throws to reject a request: `refuse(409, "restaurant_closed", { next_open
 * })`.
 */
export class Refused extends Error {
  readonly problem: Problem;
  constructor(problem: Problem) {
    super(problem.code);
    this.problem = problem;
  }
}
export const refuse = (status: number, code: string, more: object = {}): Refused => {
  const retryable = status === 503 || status === 429;
  return new Refused({
    type: "",
    title: code,
    status,
    code: code as ErrorCode,
    retryable,
    ...more,
  });
};

type Act = (ask: Ask<Route>, stream: Stream) => unknown;
type Found = { act: Act; path: Record<string, string>; isStream: boolean };

const find = (parts: Part[], method: string, path: string): Found | undefined => {
  for (const part of parts) {
    for (const [route, act] of Object.entries(part)) {
      const pattern = route.replace(/\{(\w+)\}/g, "(?<$1>[^/]+)");
      const match = new RegExp(`^${pattern}$`).exec(`${method} ${path}`);
      const isStream = route.endsWith("/stream");
      if (match) return { act: act as Act, path: { ...match.groups }, isStream };
    }
  }
  return undefined;
};

const bodyOf = async (request: IncomingMessage): Promise<unknown> => {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  const bytes = Buffer.concat(chunks);
  if (!request.headers["content-type"]?.includes("json"))
    return new Blob([bytes], { type: request.headers["content-type"] });
  return JSON.parse(bytes.toString());
};

const streamTo = (answer: ServerResponse): Stream => {
  let id = Date.now();
  answer.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-cache" });
  answer.write("retry: 1000\n\n");
  const alive = setInterval(() => answer.write(`: alive\nid: ${id}\n\n`), 5_000);
  answer.on("close", () => clearInterval(alive));
  return {
    tell: (event) => {
      id++;
      const whole = { at: new Date().toISOString(), city: 1, data: {}, id: `${id}`, ...event };
      answer.write(`id: ${id}\nevent: ${event.type}\ndata: ${JSON.stringify(whole)}\n\n`);
    },
    position: (courier) => {
      answer.write(`event: position\ndata: ${JSON.stringify(courier)}\n\n`);
    },
    state: (state) => {
      answer.write(`event: state\ndata: ${JSON.stringify(state)}\n\n`);
    },
    close: () => answer.destroy(),
    onClose: (act) => answer.on("close", act),
  };
};

const CORS = {
  "Access-Control-Allow-Origin": "*",
  "Access-Control-Expose-Headers": "Date, ETag, Fd-Age-Ms, Fd-Index, Idempotency-Replayed",
};

/** Writes the desk's kept logins into its page, as a node does. */
const withLogins = (page: string | Buffer, { headers }: IncomingMessage) => {
  const logins = [...(headers.cookie ?? "").matchAll(/fd-desk-(\d+)=([^;]+)/g)];
  const tags = logins.map(([, city, login]) => `<meta name="fd-login" content="${city} ${login}">`);
  const isPage = typeof page === "string" && headers["sec-fetch-dest"] === "document";
  return isPage ? page.replace("</head>", `${tags.join("")}</head>`) : page;
};

const respond = async (
  request: IncomingMessage,
  answer: ServerResponse,
  parts: Part[],
  files: Files[],
) => {
  const { method = "GET", headers } = request;
  const { pathname, searchParams } = new URL(request.url ?? "", "http://node");
  for (const [name, value] of Object.entries(CORS)) answer.setHeader(name, value);
  if (method === "OPTIONS") {
    const wanted = headers["access-control-request-headers"] ?? "";
    answer.writeHead(204, {
      "Access-Control-Allow-Headers": wanted,
      "Access-Control-Allow-Methods": "GET, POST, PUT, PATCH, DELETE",
    });
    return answer.end();
  }
  if (pathname === "/desk/kept-login") {
    const { city, login } = (await bodyOf(request)) as { city: number; login: string };
    const cookie = `fd-desk-${city}=${login}; Path=/desk/; HttpOnly${login ? "" : "; Max-Age=0"}`;
    return answer.writeHead(204, { "Set-Cookie": cookie }).end();
  }
  const file = files.map((one) => one(pathname, searchParams)).find((one) => one !== undefined);
  if (file)
    return answer.writeHead(file.status ?? 200, file.headers).end(withLogins(file.body, request));
  const found = find(parts, method, pathname);
  if (!found) throw refuse(404, "route_unknown", { detail: `${method} ${pathname}` });
  const account = headers.authorization?.replace(/^Bearer access-/, "") ?? "";
  const query = Object.fromEntries(searchParams);
  const body = method === "GET" ? undefined : await bodyOf(request);
  const ask = { path: found.path, query, body, account, headers } as unknown as Ask<Route>;
  if (found.isStream) return found.act(ask, streamTo(answer));
  const value = await found.act(ask, {} as Stream);
  const type = value instanceof Blob ? value.type || "image/jpeg" : "application/json";
  const content =
    value instanceof Blob ? Buffer.from(await value.arrayBuffer()) : JSON.stringify(value);
  answer.writeHead(value === undefined ? 204 : 200, { "Content-Type": type });
  return answer.end(value === undefined ? undefined : content);
};

/** Serves these parts on a loopback address until it is closed. */
export const serve = async (parts: Part[], files: Files[] = [], port = 0) => {
  let isCut = false;
  const server = createServer((request, answer) => {
    if (isCut) return void answer.destroy();
    respond(request, answer, parts, files).catch((error: unknown) => {
      const refused =
        error instanceof Refused ? error : refuse(500, "internal", { detail: `${error}` });
      const { status } = refused.problem;
      if (answer.headersSent) return answer.destroy();
      answer.writeHead(status, { "Content-Type": "application/problem+json" });
      return answer.end(JSON.stringify(refused.problem));
    });
  });
  // WebKit fails a request if the server closes an idle connection just as it is used again.
  server.keepAliveTimeout = 0;
  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    /** Drops all requests. The offline mode of a browser lets some pass while a page reloads. */
    cut: (isOn: boolean) => {
      isCut = isOn;
    },
    close: () => {
      server.closeAllConnections();
      return new Promise((resolve) => server.close(resolve));
    },
  };
};
