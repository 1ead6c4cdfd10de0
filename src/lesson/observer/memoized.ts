/** Computes a value once for each object. */
export function memoized<From extends object, Value>(compute: (from: From) => Value): (from: From) => Value {
  const cache = new WeakMap<From, Value>();
  return (from) => {
    if (!cache.has(from)) cache.set(from, compute(from));
    return cache.get(from)!;
  };
}
