/**
 * Starts a worker that is an ES module. In another site's sandboxed frame, the page's origin may be `null`. Then it
 * can't start a worker from a file, so it starts one from a `data:` URL that imports the file.
 */
export function startModuleWorker(address: string, name: string): Worker {
  const importStatement = `import ${JSON.stringify(encodeURI(new URL(address, location.href).href))}`;
  return new Worker(origin === 'null' ? `data:text/javascript,${importStatement}` : address, { type: 'module', name });
}
