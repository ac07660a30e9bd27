// Only part of a development server's pages. A built site that had the same address can have left its service worker
// behind, which would answer with that site's files.
navigator.serviceWorker?.getRegistration().then(async registration => {
  if (await registration?.unregister()) location.reload();
});
