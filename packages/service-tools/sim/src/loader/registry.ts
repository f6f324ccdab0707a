import Module from "node:module";
import { dirname, isAbsolute } from "node:path";
import { pathToFileURL } from "node:url";
import { outside } from "../context.ts";
import { createModule, createRequire } from "../internals/commonjs.ts";
import type { SimProcess } from "../model.ts";
import { findMissingImport } from "./check-imports.ts";
import { compile, resolveRequest } from "./compile.ts";
import type { CompiledEsModule } from "./compile.ts";
import { memoize } from "./memoize.ts";

type Namespace = Record<string, unknown>;

/** A module as `import` sees it. */
interface Linked {
  namespace: Namespace;
  dependencies: readonly Linked[];
  /** Cleared once evaluation starts. It returns a promise if the module has a top-level await. */
  body?: () => unknown;
  pending?: Promise<unknown>;
  failure?: { readonly error: unknown };
  /** Whether the failure happened before evaluation. */
  isUnlinked?: boolean;
}

const nativeRequire = Module.createRequire(import.meta.url);
const unbound = (value: unknown): unknown => value;
const toUrl = memoize((file: string): string => (isAbsolute(file) ? pathToFileURL(file).href : file));

function forwardExports(target: Namespace, source: Namespace, keys = Object.keys(source)): void {
  for (const key of keys) {
    if (key === "default" || key in target) continue;
    const enumerable = Object.prototype.propertyIsEnumerable.call(source, key);
    Object.defineProperty(target, key, { enumerable, get: () => source[key] });
  }
}

/** Evaluates a module after its dependencies. It only returns a promise if one of them has a top-level await. */
function evaluate(module: Linked): Promise<unknown> | undefined {
  const { body, failure } = module;
  if (failure) throw failure.error;
  if (body === undefined) return module.pending;
  module.body = undefined;
  try {
    const waits = module.dependencies.flatMap((dependency) => evaluate(dependency) ?? []);
    const result = waits.length === 0 ? body() : Promise.all(waits).then(body);
    if (result instanceof Promise) module.pending = result;
    return module.pending;
  } catch (error) {
    module.failure = { error };
    throw error;
  }
}

/** One process's copy of every module, including packages. Only built-in modules and native addons are shared. */
export class ModuleRegistry {
  readonly #scripts = Object.create(null) as Record<string, Module | undefined>;
  readonly #linked = new Map<string, Linked>();
  #entry = "";

  constructor(proc: SimProcess) {
    proc.require = (request, parent) => this.#require(resolveRequest(request, parent.filename, "require"), parent);
    proc.world.defer(() => this.#release());
  }

  async run(entry: string): Promise<void> {
    this.#entry = entry;
    await evaluate(this.#link(entry));
  }

  #require(file: string, parent?: Module): unknown {
    const cached = this.#scripts[file];
    if (cached) return cached.exports;
    const compiled = compile(file);
    if (compiled.format === "native") return outside((): unknown => nativeRequire(file));
    const module = (this.#scripts[file] = createModule(file, parent));
    try {
      if (compiled.format === "json") module.exports = JSON.parse(compiled.text) as unknown;
      else if (compiled.format === "module") module.exports = this.#requireEsModule(file);
      else {
        const require = createRequire(module, this.#scripts[this.#entry], this.#scripts);
        compiled.run.call(module.exports, module.exports, require, module, file, dirname(file), this.#runtime(file));
      }
    } catch (error) {
      delete this.#scripts[file];
      throw error;
    }
    module.loaded = true;
    return module.exports;
  }

  #requireEsModule(file: string): unknown {
    const module = this.#link(file);
    if (evaluate(module) !== undefined) {
      const error = new Error(`require() can't load ${file}, which has a top-level await.`);
      throw Object.assign(error, { code: "ERR_REQUIRE_ASYNC_MODULE" });
    }
    const { namespace } = module;
    if ("module.exports" in namespace) return namespace["module.exports"];
    if (!("default" in namespace)) return namespace;
    return Object.defineProperties({ __esModule: true }, Object.getOwnPropertyDescriptors(namespace));
  }

  #runtime(importer: string): object {
    const load = async (request: unknown): Promise<Namespace> => {
      // The importer finishes its synchronous work first.
      await Promise.resolve();
      const module = this.#link(resolveRequest(String(request), importer, "import"));
      await evaluate(module);
      return module.namespace;
    };
    return { unbound, import: load };
  }

  #link(file: string): Linked {
    const known = this.#linked.get(file);
    if (known) return known;
    const compiled = compile(file);
    const module: Linked = { namespace: Object.create(null) as Namespace, dependencies: [] };
    this.#linked.set(file, module);
    if (compiled.format === "module") this.#instantiate(file, module, compiled);
    else {
      module.body = () => {
        const exports = Object((module.namespace["default"] = this.#require(file))) as Namespace;
        forwardExports(module.namespace, exports, Object.getOwnPropertyNames(exports));
      };
    }
    Object.defineProperty(module.namespace, Symbol.toStringTag, { value: "Module" });
    return module;
  }

  #instantiate(file: string, module: Linked, { instantiate, requests, starExports }: CompiledEsModule): void {
    const resolve = (request: string): string => resolveRequest(request, file, "import");
    const forwardStars = (): void => {
      for (const index of starExports) forwardExports(module.namespace, module.dependencies[index]!.namespace);
    };
    const link = (namespace: Namespace): Namespace[] => {
      module.namespace = namespace;
      try {
        module.dependencies = requests.map((request) => this.#link(resolve(request)));
        const missing = findMissingImport(file);
        if (missing !== undefined) throw new SyntaxError(missing);
        // As in Node, nothing in the graph runs if part of it can't be linked.
        module.failure = module.dependencies.find(({ isUnlinked }) => isUnlinked)?.failure;
        module.isUnlinked = module.failure !== undefined;
        forwardStars();
      } catch (error) {
        Object.assign(module, { failure: { error }, isUnlinked: true });
      }
      return module.dependencies.map((dependency) => dependency.namespace);
    };
    const url = toUrl(file);
    const meta = {
      url,
      filename: file,
      dirname: dirname(file),
      main: file === this.#entry,
      resolve: (request: string) => (request.startsWith(".") ? new URL(request, url).href : toUrl(resolve(request))),
    };
    const generator = instantiate(Object.assign(this.#runtime(file), { meta, link }));
    void generator.next();
    module.body = () => {
      // The names from CommonJS modules and from cycles weren't known at link time.
      forwardStars();
      return generator.next();
    };
  }

  /** One closure left on a built-in object would otherwise keep every module in memory. */
  #release(): void {
    for (const [file, module] of Object.entries(this.#scripts)) {
      for (const key of ["exports", "children", "parent"])
        Reflect.set(module ?? {}, key, key === "parent" ? undefined : []);
      delete this.#scripts[file];
    }
    this.#linked.clear();
  }
}
