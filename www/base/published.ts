/** Whether `make build` finished this site. Development builds have no posters, no one-file copy and no service worker. */
export const isPublished = () => document.querySelector("meta[name=version][data-published]") !== null;
