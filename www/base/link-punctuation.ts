/** A chat program often takes the punctuation after a link for a part of it. No hash of the lab ends with such a mark. */

/** The dot of `#v1.` is part of the link. The limit keeps the search fast in a long text. */
const PUNCTUATION = /(?<!^#(v|track)\d{1,9})([.,)!?]|%2[19CE]|%3F){1,20}$/i;

export const withoutPunctuation = (hash: string) => hash.replace(PUNCTUATION, "");
