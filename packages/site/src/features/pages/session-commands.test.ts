import { expect, it } from "vitest";
import { extractCommands } from "./session-commands.ts";

it.each(["$ ", "ada@web-3:~/app$ ", "[root@web-3 ~]# ", "(venv) $ "])(
  "drops the prompt %j and the output",
  (prompt) => {
    const session = `# Drain it\n${prompt}drain web-3\nweb-3 -> it's draining\n\n${prompt}status\n> ok`;
    expect(extractCommands(session, "console")).toBe("# Drain it\ndrain web-3\nstatus");
  },
);

it.each([
  "kubectl delete pod \\\n  --dry-run=client",
  "cat hosts |\n  sort &&\n  echo done",
  'psql -c "DELETE FROM jobs\nWHERE id = 1"',
  "cat <<'EOF' > note\nit's here\n\nEOF",
  "for host in a b; do\n  if up $host; then\n    drain $host\n  fi\ndone",
  "ids=`list\n  more`",
  "bash deploy.sh",
  "ls /etc/ssh",
  "ssh-add key",
  "cat install | sh -s",
  "ids=$(\n  list\n)",
  'grep a <<< "$b" # it\'s a string',
])("keeps all of %j", (command) => {
  expect(extractCommands(`$ ${command}\noutput\n$ ls`, "console")).toBe(`${command}\nls`);
});

it.each([
  "$HOME/bin/drain",
  "$ vagrant ssh\n$ rm -r data",
  "$ sudo -u postgres bash -l\n$ rm -r data",
  "$ gcloud compute ssh db2\n$ rm -r data",
  "$ sudo -u postgres bash\n$ rm -r data",
  "$ redis-cli\n127.0.0.1:6379[1]> SAVE",
  "# rm -r data\nls",
  "ls\n$ is a prompt",
  "$ dump \\\n> file",
  '$ echo "a\n$ echo "b',
  "$ a |",
  "$ cd /srv/app\n$cd releases\n$ rm -r old",
  "$ ssh db2\n$ rm -r data",
  "ada@db1:~$ stop\nada@db2:~$ rm -r data",
  "$ sudo -i\n# fence db1\n$ promote db2",
  "$ psql\nshop=# CHECKPOINT;\n$ restart",
  "$ delete pods\n--dry-run",
  "$ list pods\n  | head",
  "$ restart \\ \n  web-3",
  "$ delete pods\n  --dry-run",
])("leaves %j as it is", (text) => {
  expect(extractCommands(text, "console")).toBe(text);
});

it.each(["sudo -E su postgres", "/usr/bin/ssh db", "cd /mnt && chroot .", "sudo -u postgres bash # switch"])(
  "keeps the prompts after %j, which opens another shell",
  (command) => {
    const session = `$ ${command}\n$ rm -r data`;
    expect(extractCommands(session, "console")).toBe(session);
  },
);

it.each(["sh", "bash", "shell", "text", ""])("never drops a line from a block in %j", (language) => {
  const mixed = "$ systemctl stop app\nsystemctl stop worker\n$ rm -r /srv/queue";
  expect(extractCommands(mixed, language)).toBe(mixed);
  expect(extractCommands("# Stop it\n$ stop \\\n  app\n\n$ ls", language)).toBe("# Stop it\nstop \\\n  app\nls");
});
