/** A short number for a text. Keys in the browser's storage and saved work depend on it. */
export const checksum = (text: string) => [...text].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) >>> 0, 0);
