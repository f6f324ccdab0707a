import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();

it("exits with 2 until a field that could be the key is declared", async () => {
  const rows = "0,invoke,write,1,a\n0,ok,write,1,a\n1,invoke,read,,b\n1,ok,read,1,b\n";
  const file = writeTempFile("k.csv", `process,type,f,value,k\n${rows}`);
  const { code, out } = await runFieldbook("check", file);
  expect(out).toMatch(/Line 2: "k" may be the key.*rename it to "key".*--single-key/);
  expect(code).toBe(2);
  expect((await runFieldbook("check", file, "--single-key")).code).toBe(0);
  expect((await runFieldbook("check", writeTempFile("key.csv", `process,type,f,value,key\n${rows}`))).code).toBe(1);
});

it("exits with 2 if the index and the time lead to different verdicts", async () => {
  const rows = "0,30,1,invoke,read,\n1,40,1,ok,read,null\n2,10,0,invoke,write,1\n3,20,0,ok,write,1\n";
  const { code, out } = await runFieldbook(
    "check",
    writeTempFile("joined.csv", `index,time,process,type,f,value\n${rows}`),
  );
  expect(out).toContain("time goes backward on line 4");
  expect(code).toBe(2);
});
