/** URLs for others. That of a copy on a disk names the user's folders, and opens nothing for anyone else. */

export const isOnDisk = () => !/^https?:$/.test(location.protocol);

/** A URL of this lab to hand out. On a disk it is only the query and the hash, which work in every copy. */
export function sharedUrl(relative: string) {
  const { href, search, hash } = new URL(relative, location.href);
  return isOnDisk() ? search + hash : href;
}

/** A text, such as a stack trace, with only the last part of each file's URL. */
export const withoutFolders = (text: string) => text.replace(/\b(file|content):\/\/[^\s#?"]*\//g, "");
