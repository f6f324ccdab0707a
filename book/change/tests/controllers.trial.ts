import { startKubernetes, trial } from "@fieldbook/test-servers";
import type { TestKubernetes, TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

type Spec = Readonly<Record<string, string>>;

interface ApiObject {
  readonly name: string;
  readonly uid: string;
  readonly resourceVersion: string;
  readonly spec: Spec;
}

interface Api {
  listOwned(): Promise<readonly ApiObject[]>;
  create(name: string, spec: Spec): Promise<unknown>;
  update(object: ApiObject, spec: Spec): Promise<unknown>;
  delete(object: ApiObject): Promise<unknown>;
}

type LoadDesired = () => Map<string, Spec>;
type Reconcile = (api: Api, loadDesired: LoadDesired, options?: object) => Promise<void>;

/** Creates the adapter that the chapter describes, for ConfigMaps with the given owner label. */
function createConfigMapApi(cluster: TestKubernetes, owner: string, sendsPreconditions = true): Api {
  const path = "/api/v1/namespaces/default/configmaps";
  const send = async (verb: string, url: string, body: object): Promise<string> =>
    cluster.kubectl("default", [verb, "--raw", url, "-f", "-"], JSON.stringify(body));
  const write = async (verb: string, url: string, metadata: object, data: Spec): Promise<string> =>
    send(verb, url, { apiVersion: "v1", kind: "ConfigMap", metadata: { ...metadata, labels: { owner } }, data });
  return {
    async listOwned() {
      const list = await cluster.kubectl("default", ["get", "--raw", `${path}?labelSelector=owner%3D${owner}`]);
      const { items } = JSON.parse(list) as { items: readonly { metadata: Omit<ApiObject, "spec">; data: Spec }[] };
      return items.map(({ metadata: { name, uid, resourceVersion }, data }) => ({
        name,
        uid,
        resourceVersion,
        spec: data,
      }));
    },
    create: async (name, spec) => write("create", path, { name }, spec),
    update: async ({ name, uid, resourceVersion }, spec) =>
      write("replace", `${path}/${name}`, { name, uid, resourceVersion }, spec),
    delete: async ({ name, uid, resourceVersion }) =>
      send("delete", `${path}/${name}`, sendsPreconditions ? { preconditions: { uid, resourceVersion } } : {}),
  };
}

const spec = { size: "small" };
const desiredState =
  (...names: readonly string[]): LoadDesired =>
  () =>
    new Map(names.map((name) => [name, spec]));
const listNames = async (api: Api): Promise<string> => (await api.listOwned()).map(({ name }) => name).join(" ");

async function testConvergence(context: TrialContext, cluster: TestKubernetes, reconcile: Reconcile): Promise<void> {
  const api = createConfigMapApi(cluster, "web");
  const otherOwnerApi = createConfigMapApi(cluster, "other");
  await context.testCase(
    "one object is missing, one was edited, one is unwanted, and one has another owner",
    async () => {
      await Promise.all([
        api.create("b", { size: "huge" }),
        api.create("old", spec),
        otherOwnerApi.create("theirs", spec),
      ]);
      await reconcile(api, desiredState("a", "b"));
      const objects = await api.listOwned();
      assert.deepEqual(
        objects.map((object) => [object.name, object.spec]),
        [...desiredState("a", "b")()],
      );
      assert.equal(await listNames(otherOwnerApi), "theirs");
      const readOnly = { listOwned: async () => api.listOwned() } as Api;
      await reconcile(readOnly, desiredState("a", "b"));
      return "one pass fixes the first three and leaves the fourth alone, and the next pass writes nothing";
    },
  );
  await context.testCase("an object is renamed to something the API rejects", async () => {
    await assert.rejects(reconcile(api, desiredState("a", "Not_Valid", "c")), /1 of 3 failed/u);
    assert.equal(await listNames(api), "a b c");
    return "the old object is kept, the others are created, and the pass fails";
  });
  await context.testCase("the desired state is empty, and there are fewer objects than the budget", async () => {
    await assert.rejects(reconcile(api, desiredState(), { maxDeletes: 5 }), /desired state is empty/u);
    assert.equal(await listNames(api), "a b c");
    return "nothing is deleted";
  });
  await context.testCase("the options come from unset or unparsed environment variables", async () => {
    await assert.rejects(reconcile(api, desiredState("a"), { maxDeletes: Number.NaN }), /must be an integer/u);
    await assert.rejects(
      reconcile(api, desiredState(), { maxDeletes: 5, allowEmpty: "false" }),
      /desired state is empty/u,
    );
    assert.equal(await listNames(api), "a b c");
    return "the pass fails, and nothing is deleted";
  });
  await context.testCase("a bad desired state drops two of only three objects and adds another", async () => {
    await assert.rejects(reconcile(api, desiredState("a", "wrong")), /Refusing to delete 2 of 3/u);
    assert.equal(await listNames(api), "a b c");
    await reconcile(api, desiredState("a"), { maxDeletes: 2 });
    assert.equal(await listNames(api), "a");
    return "nothing changes until the budget is raised";
  });
  await context.testCase("one of two unwanted objects can't be deleted", async () => {
    await Promise.all([api.create("b", spec), api.create("c", spec)]);
    const failingApi: Api = {
      ...api,
      delete: async (object) => api.delete(object.name === "b" ? { ...object, uid: "wrong" } : object),
    };
    await assert.rejects(reconcile(failingApi, desiredState("a"), { maxDeletes: 2 }), /1 of 2 failed/u);
    assert.equal(await listNames(api), "a b");
    return "the other one is deleted, and the pass fails";
  });
}

async function testStaleDelete(context: TrialContext, cluster: TestKubernetes, reconcile: Reconcile): Promise<void> {
  const checkStaleDelete = (owner: string, sendsPreconditions: boolean) => async () => {
    const api = createConfigMapApi(cluster, owner, sendsPreconditions);
    await api.create(owner, spec);
    const stale = await api.listOwned();
    await api.delete(stale[0]!);
    await api.create(owner, spec);
    const staleApi = { ...api, listOwned: async () => Promise.resolve(stale) };
    const [result] = await Promise.allSettled([reconcile(staleApi, desiredState(), { allowEmpty: true })]);
    assert.equal(await listNames(api), owner, "the new object is deleted");
    assert.match(String(result.status === "rejected" && result.reason), /Conflict/u);
    return "the delete fails with a conflict, and the new object survives";
  };
  await context.testCase(
    "an unwanted object is recreated after the controller lists it",
    checkStaleDelete("checked", true),
  );
  await context.control("the same, without preconditions", checkStaleDelete("unchecked", false));
}

export default trial({
  tools: ["node", "kubernetes"],
  async run(context) {
    const { reconcile } = (await import(pathToFileURL(join(context.dir, "reconcile.mjs")).href)) as {
      reconcile: Reconcile;
    };
    const cluster = await startKubernetes();
    try {
      await testConvergence(context, cluster, reconcile);
      await testStaleDelete(context, cluster, reconcile);
    } finally {
      await cluster.stop();
    }
  },
});
