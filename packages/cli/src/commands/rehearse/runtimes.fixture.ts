// An incident whose system has a service in each of four languages. A request needs all of them.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const programs = {
  "serve.py": `import http.server
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(204)
        self.end_headers()
http.server.HTTPServer(("", 8001), Handler).serve_forever()`,
  "serve.mts": `import { createServer } from "node:http";
const port: number = 8002;
createServer((_, response) => response.end()).listen(port);`,
  "serve.go": `package main
import "net/http"
func main() { panic(http.ListenAndServe(":8003", http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))) }`,
  "Serve.java": `public class Serve {
  public static void main(String[] args) throws Exception {
    java.util.UUID.randomUUID(); // This loads java.security.
    var server = com.sun.net.httpserver.HttpServer.create(new java.net.InetSocketAddress(8004), 0);
    server.createContext("/", exchange -> { exchange.sendResponseHeaders(204, -1); exchange.close(); });
    server.start();
  }
}`,
};

const incident = `## Alert

Down.

~~~sh fault setup
run() { ssh web "echo 'ExecStart=$2' > /etc/systemd/system/$1.service; systemctl enable --now $1"; }
CGO_ENABLED=0 go build -o /srv/serve /srv/files/serve.go
javac -d /srv/classes /srv/files/Serve.java
run python 'python3 /srv/files/serve.py'
run node 'node /srv/files/serve.mts'
run go /srv/serve
run java 'java -cp /srv/classes Serve'
~~~

~~~sh fault request
for port in 8001 8002 8003 8004; do curl -fsS "http://web:$port/$ID"; done
~~~

~~~sh fault on=ours hosts=web packages=python3,golang-go,default-jdk-headless files=runtimes
ssh web systemctl disable --now java
~~~
`;

/** Writes the incident and a correct fix, and returns the arguments that test the fix. */
export function writeRuntimesIncident(dir: string): readonly string[] {
  mkdirSync(join(dir, "runtimes"));
  for (const [name, source] of Object.entries(programs)) writeFileSync(join(dir, "runtimes", name), `${source}\n`);
  writeFileSync(join(dir, "runtimes.md"), incident);
  writeFileSync(join(dir, "start-java.md"), "~~~sh\nssh web systemctl enable --now java\n~~~\n");
  return [join(dir, "runtimes.md"), "--runbook", join(dir, "start-java.md"), "--json"];
}
