/**
* Opens an app without a network: its page, script and style of one version lie on the device.
*
* The build writes one file for each app, with its name and path; the node puts the version in place
* of HASH. Requests to the city are none of this file's business.
*/
const worker = self;
const APP = "courier";
const PATH = "/courier/";
/** Folder of this version. The node replaces only this whole path. */
const ASSETS = "/assets/HASH/";
const VERSION = ASSETS.split("/")[2] ?? "";
/** Texts in each language, and scripts that the app asks for after its first page. */
const LATER = [
	"courier.de.js",
	"courier.en.js",
	"courier.es.js",
	"courier.fr.js",
	"courier.pt.js"
];
const CACHE = `fd-${APP}-${VERSION}`;
const FILES = [
	PATH,
	`${PATH}app.webmanifest`,
	`${ASSETS}${APP}.js`,
	`${ASSETS}${APP}.css`,
	`${ASSETS}${APP}.svg`,
	...LATER.map((file) => `${ASSETS}${file}`)
];
/** All files of this version, or none: during an upgrade nodes have different ones. */
const keepFiles = async () => {
	const answers = await Promise.all(FILES.map((file) => fetch(file, { cache: "no-cache" })));
	for (const { ok, url, headers } of answers) {
		const isOther = headers.get("Cache-Control")?.includes("no-store");
		if (!ok || isOther) throw new Error(`${url} is not there in version ${VERSION}`);
	}
	const page = await answers[0]?.clone().text();
	if (!page?.includes(VERSION)) throw new Error(`the page is not that of version ${VERSION}`);
	const cache = await caches.open(CACHE);
	await Promise.all(answers.map((answer, at) => cache.put(FILES[at] ?? "", answer)));
};
const forgetOthers = async () => {
	const names = await caches.keys();
	const old = names.filter((name) => name.startsWith(`fd-${APP}-`) && name !== CACHE);
	await Promise.all(old.map((name) => caches.delete(name)));
	await worker.clients.claim();
};
const answerWith = async (request) => {
	const cache = await caches.open(CACHE);
	// Every address of the app is the same page.
	const name = request.mode === "navigate" ? PATH : request;
	// Nodes send `Vary: Origin`, and pages ask with other headers than this worker did.
	const kept = await cache.match(name, { ignoreVary: true });
	return kept ?? fetch(request);
};
worker.addEventListener("install", (event) => event.waitUntil(keepFiles()));
worker.addEventListener("activate", (event) => event.waitUntil(forgetOthers()));
worker.addEventListener("message", ({ data }) => {
	if (data === "change over") void worker.skipWaiting();
});
worker.addEventListener("fetch", (event) => {
	const { request } = event;
	const { origin, pathname } = new URL(request.url);
	if (request.method !== "GET" || origin !== worker.location.origin) return;
	const isPage = request.mode === "navigate" && pathname.startsWith(PATH);
	if (isPage || FILES.includes(pathname)) event.respondWith(answerWith(request));
});
