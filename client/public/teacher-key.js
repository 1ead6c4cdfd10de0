// The teacher's page is on the projector, and so is its address. So this moves the secret key from the address to
// sessionStorage before anything is drawn. A reloaded or duplicated tab still has it. pages/teacher/main.ts reads it.
// The remote's page does the same with its own key.
if (/\/(teach|remote)\/?#[0-9a-f]{32}$/.test(location.pathname + location.hash))
  try {
    sessionStorage.setItem(`netsplit.key ${location.pathname}`, location.hash);
    history.replaceState(null, '', location.pathname + location.search);
  } catch {
    // Storage may be forbidden. Then the key has to stay in the address.
  }
