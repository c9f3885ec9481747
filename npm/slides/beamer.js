// A deck as a Beamer document. LaTeX reads no SVG, so the frames expect a PDF of each picture.

import { LINK_TEXTS } from "./options.js";

const PREAMBLE = String.raw`% Convert the pictures first: for f in *.svg; do rsvg-convert -f pdf -o "$(basename "$f" .svg).pdf" "$f"; done
\documentclass[aspectratio=169,10pt]{beamer}
\usepackage[T1]{fontenc}
\usepackage{lmodern}
\setbeamertemplate{navigation symbols}{}
\setbeamersize{text margin left=3mm, text margin right=3mm}
\date{}
% \illustrated{picture}{text} gives the picture the height that the title and the text leave.
\newsavebox{\slidetitle}
\newsavebox{\slidetext}
\newlength{\pictureheight}
\newcommand{\illustrated}[2]{%
  \sbox{\slidetitle}{\parbox[b]{\textwidth}{\raggedright\usebeamerfont{frametitle}\strut\insertframetitle\strut}}%
  \sbox{\slidetext}{\parbox[t]{\textwidth}{#2}}%
  \setlength{\pictureheight}{\dimexpr\textheight-\ht\slidetitle-\ht\slidetext-\dp\slidetext-11mm\relax}%
  \ifdim\pictureheight<15mm\setlength{\pictureheight}{15mm}\fi
  \centerline{\includegraphics[width=\textwidth,height=\pictureheight,keepaspectratio]{#1}}\medskip
  \usebox{\slidetext}}`;

const SECTION_AT_FOOT = String.raw`\setbeamertemplate{footline}{\hspace{3mm}\insertsection\vspace{1mm}}`;

/** LaTeX's own characters, and common symbols that pdfLaTeX does not know. */
const COMMANDS = {
  "\\": "\\textbackslash{}",
  "~": "\\textasciitilde{}",
  "^": "\\textasciicircum{}",
  "<": "\\textless{}",
  ">": "\\textgreater{}",
  '"': "\\textquotedbl{}",
  "≤": "$\\leq$",
  "≥": "$\\geq$",
  "≠": "$\\neq$",
  "≈": "$\\approx$",
  "−": "$-$",
  "∥": "$\\parallel$",
  "↔": "$\\leftrightarrow$",
  "∞": "$\\infty$",
  "✓": "$\\checkmark$",
  "✗": "$\\times$",
  ε: "$\\varepsilon$",
  Δ: "$\\Delta$",
};

/** @param {import("./main.js").WrittenDeck} deck */
export function beamer({ title, about, lang, slides }) {
  const titlePage = [`\\title{${escaped(title)}}`, `\\subtitle{${escaped(about)}}`, "\\begin{document}", "\\maketitle"];
  const lines = [PREAMBLE, ...(title ? titlePage : [SECTION_AT_FOOT, "\\begin{document}"])];
  for (const slide of slides) {
    if (slide.section) lines.push("", `\\section{${escaped(slide.section.title)}}`);
    lines.push("", ...frame(slide, lang));
  }
  lines.push("", "\\end{document}", "");
  return lines.join("\n");
}

/** @param {import("./main.js").WrittenSlide} slide @param {string} lang */
function frame({ file, title, text, choices, link }, lang) {
  const lines = [`\\begin{frame}[t]{${escaped(title)}}`, `\\illustrated{${file.replace(".svg", "")}}{%`];
  for (const paragraph of text.split("\n")) lines.push(`  ${escaped(paragraph)}\\par`);
  if (choices.length > 0) {
    lines.push("  \\begin{itemize}");
    // Without the braces, a leading bracket would be an option.
    for (const choice of choices) lines.push(`    \\item{} ${escaped(choice)}`);
    lines.push("  \\end{itemize}");
  }
  if (link) lines.push(`  \\hfill\\href{${link.replace(/[#%&]/g, "\\$&")}}{\\scriptsize\\structure{${LINK_TEXTS[lang]}}}`);
  lines.push("}", "\\end{frame}");
  return lines;
}

/** @param {string} text */
function escaped(text) {
  let latex = "";
  for (const character of text.replace(/[\s\p{Cc}]+/gu, " ")) {
    if ("#$%&_{}".includes(character)) latex += `\\${character}`;
    else latex += COMMANDS[character] ?? character;
  }
  // LaTeX would join the hyphens of `--fix` into a dash.
  return latex.replace(/-(?=-)/g, "-{}");
}
