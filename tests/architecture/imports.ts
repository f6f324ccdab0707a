import { parseSync } from "rolldown/utils";

const cache = new Map<string, readonly string[]>();

/** Lists a file's import specifiers, including type-only and dynamic imports. */
export function listImports({ path, text }: { readonly path: string; readonly text: string }): readonly string[] {
  const key = `${path}\0${text}`;
  const imports = cache.get(key) ?? [
    ...extractScripts(path, text).flatMap(parseImports),
    ...listCssImports(path, text),
  ];
  cache.set(key, imports);
  return imports;
}

/** Lists the specifiers that Node loads along with a module, which excludes `import type` and dynamic imports. */
export function listEagerImports(script: string): readonly string[] {
  return parseSync("module.ts", script).program.body.flatMap((node) => {
    if (node.type === "ImportDeclaration") return node.importKind === "type" ? [] : [node.source.value];
    const isExport = node.type === "ExportNamedDeclaration" || node.type === "ExportAllDeclaration";
    return isExport && node.exportKind !== "type" && node.source !== null ? [node.source.value] : [];
  });
}

/** Returns a module's text or a Markdown file's script examples. */
function extractScripts(path: string, text: string): readonly string[] {
  const extractBlocks = (pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1]!);
  if (path.endsWith(".md")) return extractBlocks(/^ *```(?:[jt]s|javascript|typescript)\b[^\n]*\n(.*?)^ *```/gms);
  return /\.(?:ts|mjs)$/.test(path) ? [text] : [];
}

function parseImports(script: string): string[] {
  const { staticImports, staticExports, dynamicImports } = parseSync("module.ts", script).module;
  const reexports = staticExports.flatMap(({ entries }) => entries.flatMap(({ moduleRequest }) => moduleRequest ?? []));
  const literals = dynamicImports
    .map(({ moduleRequest }) => script.slice(moduleRequest.start, moduleRequest.end))
    .filter((argument) => /^["']/.test(argument));
  const specifiers = [...staticImports.map(({ moduleRequest }) => moduleRequest), ...reexports].map(
    ({ value }) => value,
  );
  return [...new Set([...specifiers, ...literals.map((literal) => literal.slice(1, -1))])];
}

const listCssImports = (path: string, text: string): string[] =>
  path.endsWith(".css") ? [...text.matchAll(/^\s*@import\s+(?:url\()?"([^"]+)"/gm)].map((match) => match[1]!) : [];
