/** In another site's frame, the demo may have no origin. Then it can't start a worker from a file, but may import one. */
export function startModuleWorker(address: string, name: string): Worker {
  const imported = `import ${JSON.stringify(encodeURI(new URL(address, location.href).href))}`;
  return new Worker(origin === 'null' ? `data:text/javascript,${imported}` : address, { type: 'module', name });
}
