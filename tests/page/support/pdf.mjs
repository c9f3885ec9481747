/** Reads what the browser really prints. */
import { extractText } from "unpdf";

/** The text of each page of the printout. Pictures count too, because they are drawn as SVG. */
export async function pagesOfPdf(page) {
  const { text } = await extractText(new Uint8Array(await page.pdf()));
  return text.map((each) => each.replace(/\s+/g, " "));
}

export const textOfPdf = async (page) => (await pagesOfPdf(page)).join(" ");
