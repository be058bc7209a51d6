/** Creates TypeScript types from an OpenAPI 3.1 document, for each schema and each request. */

export type Schema = {
  $ref?: string;
  type?: string | string[];
  enum?: (string | number)[];
  const?: string | number;
  properties?: Record<string, Schema>;
  required?: string[];
  items?: Schema;
  additionalProperties?: Schema | boolean;
  oneOf?: Schema[];
  anyOf?: Schema[];
  allOf?: Schema[];
};
type Content = Record<string, { schema?: Schema }>;
type Parameter = { in: string; name: string; required?: boolean; schema?: Schema };
type Operation = {
  parameters?: Parameter[];
  requestBody?: { required?: boolean; content?: Content };
  responses: Record<string, { content?: Content }>;
};
export type Document = {
  components: { schemas: Record<string, Schema> };
  paths: Record<string, Record<string, Operation>>;
};

const METHODS = ["get", "post", "put", "patch", "delete"];
/** Headers that `core/api/nodes.ts` adds to requests. */
const OWN_HEADERS = ["Idempotency-Key", "Last-Event-ID", "Accept-Language"];
const HEAD = `// Written by \`npm run schema\` from the OpenAPI document of a node. Do not edit.

/** Live events of a request that never ends. */
export type EventStream = { readonly stream: unique symbol };
`;

const name = (text: string) => text.replace(/\W/g, "_");
const key = (text: string) => (/^[A-Za-z_]\w*$/.test(text) ? text : JSON.stringify(text));
const indent = (text: string) => text.replace(/\n/g, "\n  ");
const union = (parts: string[]) => [...new Set(parts)].join(" | ");

/** Returns the content of `src/core/schema.ts`. */
export const typesOf = (document: Document): string => {
  const { schemas } = document.components;

  const object = (schema: Schema): string => {
    const members = Object.entries(schema.properties ?? {}).map(([member, of]) => {
      const optional = schema.required?.includes(member) ? "" : "?";
      return `${key(member)}${optional}: ${indent(type(of))};`;
    });
    const rest = schema.additionalProperties;
    if (members.length > 0) return `{\n  ${members.join("\n  ")}\n}`;
    return `Record<string, ${rest && typeof rest === "object" ? type(rest) : "unknown"}>`;
  };

  const choice = (choices: Schema[]): string => {
    const open = choices.some((one) => one.type === "string" && !one.enum);
    const listed = choices.some((one) => one.enum || isEnum(one));
    // Later releases may add values to this list, so the type also allows unknown strings.
    if (!(open && listed)) return union(choices.map(type));
    return union(choices.map((one) => (one.type === "string" && !one.enum ? "Later" : type(one))));
  };

  const isEnum = (schema: Schema) => {
    const target = schema.$ref?.split("/").pop();
    return target !== undefined && schemas[target]?.enum !== undefined;
  };

  const plain = (of: string, schema: Schema): string => {
    if (of === "array") {
      const item = schema.items ? type(schema.items) : "unknown";
      return /^[\w"]+$/.test(item) ? `${item}[]` : `(${item})[]`;
    }
    if (of === "object") return object(schema);
    return of === "integer" ? "number" : of;
  };

  const type = (schema: Schema): string => {
    if (schema.$ref) return name(schema.$ref.split("/").pop() ?? "");
    if (schema.const !== undefined) return JSON.stringify(schema.const);
    if (schema.enum) return union(schema.enum.map((value) => JSON.stringify(value)));
    const choices = schema.oneOf ?? schema.anyOf;
    if (choices) return choice(choices);
    if (schema.allOf) return schema.allOf.map(type).join(" & ");
    const types = [schema.type ?? (schema.properties ? "object" : "unknown")].flat();
    return union(types.map((one) => plain(one, schema)));
  };

  /** A request sends a text as a `Blob`, because a string would be sent as JSON. */
  const content = (of: Content | undefined, text = "string"): string[] =>
    Object.entries(of ?? {}).map(([media, { schema }]) => {
      if (media.includes("json")) return schema ? type(schema) : "unknown";
      if (media === "text/event-stream") return "EventStream";
      return media.startsWith("text/") ? text : "Blob";
    });

  const parameters = (operation: Operation, where: string): string => {
    const own = (operation.parameters ?? []).filter(
      (one) => one.in === where && !OWN_HEADERS.includes(one.name),
    );
    const members = own.map((one) => {
      const of = one.schema ? type(one.schema) : "string";
      return `${key(one.name)}${one.required ? "" : "?"}: ${of}`;
    });
    return members.length > 0 ? `{ ${members.join("; ")} }` : "None";
  };

  const route = (path: string, method: string, operation: Operation): string => {
    const good = Object.entries(operation.responses).filter(([status]) => status.startsWith("2"));
    const answers = good.flatMap(([, answer]) => content(answer.content));
    const lines = [
      `path: ${parameters(operation, "path")};`,
      `query: ${parameters(operation, "query")};`,
      `headers: ${parameters(operation, "header")};`,
      `body: ${union(content(operation.requestBody?.content, "Blob")) || "undefined"};`,
      `answer: ${indent(union(answers) || "undefined")};`,
    ];
    return `"${method.toUpperCase()} ${path}": {\n  ${lines.join("\n  ")}\n};`;
  };

  const types = Object.entries(schemas).map(([n, of]) => `export type ${name(n)} = ${type(of)};`);
  const routes = Object.entries(document.paths).flatMap(([path, operations]) =>
    METHODS.flatMap((method) => {
      const operation = operations[method];
      return operation && !hasNewerName(document, path) ? [route(path, method, operation)] : [];
    }),
  );
  const later =
    "/** A value that a later release has added. */\nexport type Later = string & {};\n";
  const none = "type None = Record<string, never>;\n";
  const table = `/** Every request of the API. */\nexport type Routes = {\n  ${indent(routes.join("\n"))}\n};`;
  return [HEAD, later, none, ...types, "", table, ""].join("\n");
};

/** Some routes have an older name without `/v1`, which pages do not use. */
const hasNewerName = (document: Document, path: string) =>
  !path.startsWith("/v1/") && `/v1${path}` in document.paths;
