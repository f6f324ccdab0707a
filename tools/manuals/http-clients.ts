/** The clients in docs/reference/http-clients.md, and the format of their stored results. */
import { readFileSync } from "node:fs";
import { repoPath } from "../shared/paths.mjs";

export const examplesDir = repoPath("docs", "examples", "http-clients");
export const resultsFile = repoPath("docs", "examples", "http-clients", "results.json");

export type Language = "node" | "python" | "go" | "java";

export const languages: Record<Language, Record<"label" | "manifest" | "install" | "version" | "start", string>> = {
  node: {
    label: "Node",
    manifest: "package.json",
    install: "npm install --no-audit --no-fund",
    version: "node --version",
    start: "node server.mjs",
  },
  python: {
    label: "Python",
    manifest: "requirements.txt",
    install: "python3 -m venv venv && venv/bin/pip install -q -r requirements.txt",
    version: "venv/bin/python --version",
    start: "venv/bin/python server.py",
  },
  go: { label: "Go", manifest: "go.mod", install: "go build -o server .", version: "go version", start: "./server" },
  java: {
    label: "Java",
    manifest: "pom.xml",
    install: "mvn -q dependency:copy-dependencies -DoutputDirectory=lib && javac -cp 'lib/*' Server.java",
    version: "java --version",
    start: "java -cp '.:lib/*' Server",
  },
};

/** The languages of the servers that confirm the advice. Ruby only has advice for a database client. */
export const settingsLanguages = {
  ...languages,
  ruby: { label: "Ruby", install: "bundle install", start: "ruby server.rb" },
};

export interface HttpClient {
  readonly language: Language;
  /** The argument that selects it in the language's sample server. */
  readonly id: string;
  readonly name: string;
  /** The pattern that finds its version in the language's manifest. Undefined for a standard library. */
  readonly version?: RegExp;
}

export const clients: readonly HttpClient[] = [
  { language: "node", id: "fetch", name: "fetch" },
  { language: "node", id: "http", name: "node:http" },
  { language: "node", id: "axios", name: "axios", version: /"axios": "(.+)"/ },
  { language: "node", id: "axios-retry", name: "axios-retry", version: /"axios-retry": "(.+)"/ },
  { language: "node", id: "got", name: "got", version: /"got": "(.+)"/ },
  { language: "node", id: "ky", name: "ky", version: /"ky": "(.+)"/ },
  { language: "python", id: "urllib", name: "urllib.request" },
  { language: "python", id: "urllib3", name: "urllib3", version: /urllib3==(.+)/ },
  { language: "python", id: "requests", name: "requests", version: /requests==(.+)/ },
  { language: "python", id: "httpx", name: "httpx", version: /httpx==(.+)/ },
  { language: "python", id: "aiohttp", name: "aiohttp", version: /aiohttp==(.+)/ },
  { language: "go", id: "http", name: "net/http" },
  { language: "go", id: "retryablehttp", name: "go-retryablehttp", version: /go-retryablehttp v(\S+)/ },
  { language: "java", id: "jdk", name: "java.net.http" },
  { language: "java", id: "okhttp", name: "OkHttp", version: />okhttp<.*\s+<version>(.+)</ },
  { language: "java", id: "apache", name: "Apache HttpClient", version: />httpclient5<.*\s+<version>(.+)</ },
];

/** The parts of a `--json` finding that the page uses. */
export interface StoredFinding {
  readonly check: string;
  readonly request: string;
  readonly result: string;
  readonly summary: string;
  readonly facts?: { readonly timeoutMs?: number; readonly attempts?: number; readonly pausesMs?: readonly number[] };
}

export interface StoredClient {
  readonly name: string;
  readonly version?: string | undefined;
  readonly runtime: string;
  readonly date: string;
  readonly findings: readonly StoredFinding[];
}

export interface StoredResults {
  readonly waitSeconds: number;
  readonly cores: number;
  /** The five-minute load average at the end. */
  readonly load: number;
  readonly clients: readonly StoredClient[];
}

export const settingsDir = repoPath("docs", "examples", "client-settings");
export const confirmationsFile = repoPath("docs", "examples", "client-settings", "results.json");

/** One check's result without and with a setting. */
export interface Confirmation {
  readonly client: string;
  readonly check: string;
  readonly setting: string;
  /** Whether the first report named the setting. */
  readonly advised: boolean;
  readonly before: string;
  readonly after: string;
}

export const readConfirmations = (): Confirmation[] =>
  JSON.parse(readFileSync(confirmationsFile, "utf8")) as Confirmation[];
