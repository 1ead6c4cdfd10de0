// Shows a notice in place of the page if the browser is too old. `toSorted` and `:has()` both work in the oldest
// browsers that we support. This file must only use syntax that older ones can parse.
if (![].toSorted || !CSS.supports('selector(:has(a))')) {
  const notice =
    '<h1>This browser is too old</h1><p>Netsplit needs iOS 16, Chrome 110 or Firefox 121. Open this page in a newer browser or on another device, or work with a classmate.</p>';
  // The open template swallows the rest of the document, whose script would join the class and then fail.
  document.write(notice + '<template>');
  document.body.style.cssText =
    'font: 1.1rem/1.4 system-ui, sans-serif; max-width: 30rem; margin: 20vh auto; padding: 20px';
}
