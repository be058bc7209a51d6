/**
 * Compiles recorded requests against the types that Stripe publishes for their version. Arguments:
 * the `package.json` beside Stripe's packages, and the requests as lines of JSON.
 * `node/tests/it/books/outside.rs` records them.
 */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

type Fields = Record<string, string>;
type Request = [version: string, method: string, path: string, fields: Fields];
type Tree = { [name: string]: Tree | string };

const [packages = "", recorded = ""] = process.argv.slice(2);
const read = (...path: string[]) => readFileSync(join(...path), "utf8");
const requests: Request[] = read(recorded)
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));

/** A form has only texts. Lists of values that the types leave open for later ones are closed. */
const FORM = `
type Same<A, B> = (<G>() => G extends A ? 1 : 2) extends <G>() => G extends B ? 1 : 2 ? A : never;
type Form<T> = T extends number ? \`\${bigint}\` : T extends boolean ? \`\${T}\`
  : T extends string ? (string extends T ? Same<T, string> : T) : { [K in keyof T]: Form<T[K]> };`;

/** Each of these must be refused, or the check proves nothing. */
const PLANTED: Fields[] = [
  { currency: "eur" },
  { currency: "eur", amount: "1.5" },
  { currency: "eur", amount: "1", capture_method: "later" },
  { currency: "eur", amount: "1", "payment_method_options[card][colour]": "red" },
];

const patternOf = (path: string) => new RegExp(`^${path.replace(/\$?\{.*?\}/g, "[^/]+")}$`);

/** Reads each route of a package, with the name of the type of its parameters. */
const routesOf = (folder: string) =>
  readdirSync(join(folder, "cjs/resources"))
    .filter((file) => file.endsWith(".js"))
    .flatMap((file) => {
      const name = file.slice(0, -3);
      const types = [`cjs/resources/${name}.d.ts`, `types/${name}Resource.d.ts`].find((it) =>
        existsSync(join(folder, it)),
      );
      const declared = types ? read(folder, types) : "";
      return read(folder, "cjs/resources", file)
        .split(/^ {4}(?=\w)/m)
        .flatMap((code) => {
          const [, method, path] =
            /'(GET|POST|DELETE)',\s*(?:fullPath: )?['`](\/v1[^'`]*)/.exec(code) ?? [];
          const type = new RegExp(`\\s${/^\w+/.exec(code)}\\([^)]*params\\??: (\\w+)`).exec(
            declared,
          )?.[1];
          return path && type ? [{ method, path, type }] : [];
        });
    });

const print = (tree: Tree | string): string => {
  if (typeof tree === "string") return JSON.stringify(tree);
  if ("" in tree || "0" in tree) return `[${Object.values(tree).map(print)}]`;
  return `{${Object.entries(tree).map(([name, it]) => `"${name}": ${print(it)}`)}}`;
};

const treeOf = (fields: Fields): Tree => {
  const root: Tree = {};
  for (const [field, value] of Object.entries(fields)) {
    const names = field.replaceAll("]", "").split("[");
    let at = root;
    for (const name of names.slice(0, -1)) {
      at[name] ??= {};
      at = at[name] as Tree;
    }
    at[names.at(-1) ?? ""] = value;
  }
  return root;
};

/** Checks the requests in the version of one package, and returns their number. */
const check = (name: string): number => {
  const folder = join(dirname(packages), "node_modules", name);
  const version = /ApiVersion = '(.*?)'/.exec(read(folder, "cjs/apiVersion.js"))?.[1] ?? "";
  const routes = routesOf(folder);
  const lineOf = ([, method, path, fields]: Request) => {
    const fitting = routes.filter((it) => it.method === method && patternOf(it.path).test(path));
    const route = fitting.find((it) => it.path === path) ?? fitting[0];
    assert.ok(route, `${version} has no ${method} ${path}`);
    return `(${print(treeOf(fields))}) satisfies Form<Stripe.${route.type}>;`;
  };
  const own = requests.filter((it) => it[0] === version);
  const planted = PLANTED.map(
    (it) => `// @ts-expect-error\n${lineOf([version, "POST", "/v1/payment_intents", it])}`,
  );
  const start = existsSync(join(folder, "types"))
    ? `/// <reference path="${folder}/types/index.d.ts" />\nimport type { Stripe } from "stripe";`
    : `import type { Stripe } from "${folder}/esm/stripe.core.js";`;
  const file = join(dirname(recorded), `${name}.mts`);
  writeFileSync(file, [start, FORM, ...own.map(lineOf), ...planted].join("\n"));
  const flags =
    "--ignoreConfig --noEmit --strict --skipLibCheck --pretty --module nodenext --typeRoots node_modules/@types";
  const { status, stdout } = spawnSync("node_modules/.bin/tsc", [...flags.split(" "), file]);
  assert.equal(status, 0, `${version}: ${stdout}`);
  return own.length;
};

const SOURCE = "../node/payments/src/gateways/stripe";
const files = readdirSync(SOURCE)
  .filter((it) => !it.includes("tests"))
  .map((it) => join(SOURCE, it));
const code = [`${SOURCE}.rs`, ...files].map((it) => read(it).split("\nmod tests {")[0]).join("");
// The probes of a restricted key have no parameters, so they are taken from the source.
const usual = /const VERSION: &str = "(.*?)"/.exec(code)?.[1] ?? "";
for (const [, path = ""] of code.matchAll(/\(Method::POST, "(.*?_0)"\)/g)) {
  requests.push([usual, "POST", path, {}]);
}

const checked = Object.keys(JSON.parse(read(packages)).dependencies).map(check);
assert.equal(
  checked.reduce((sum, it) => sum + it),
  requests.length,
  "a version has no package",
);

// A request that the test has never caused would go unchecked.
const paths = [...code.matchAll(/"(\/v1\/[^"?]+)/g)].map(([, it = ""]) => it);
const names = [...code.matchAll(/(?<![\w!])\(\s*"([a-z][\w[\]]*)",/g)].map(([, it = ""]) => it);
/** Free names, and the steps of the trial. */
const NO_PARAMETER = /^(metadata\[.*|hold|capture|refund|webhook|transfer)$/;
const unsent = [
  ...paths.filter((path) => !requests.some((it) => patternOf(path).test(it[2]))),
  ...names.filter((name) => !(NO_PARAMETER.test(name) || requests.some((it) => name in it[3]))),
];
assert.equal(unsent.join(), "", `the test must also send ${unsent}`);
