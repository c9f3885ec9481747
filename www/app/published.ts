/** Whether `make build` finished this site. Development builds have no picture files, no one-file copy and no service worker. */
export const isPublished = () => document.querySelector("meta[name=version][data-published]") !== null;
