/** What kind of site this page is part of. */

/** Whether `make build` finished this site. Development builds have no posters, no one-file copy and no service worker. */
export const isPublished = () => document.querySelector("meta[name=version][data-published]") !== null;

/** From `netsplit-page copy --only`: the systems of a copy that lacks the full module. Undefined in a whole one. */
export const ONLY = document.documentElement.dataset.only;
