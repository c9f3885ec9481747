// Writes what the search finds in the course, for each language: scenarios, playgrounds, glossary terms and interview questions.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** @typedef {import("../../www/course/search/entries.ts").Entry} Entry */

const LAB = "index.html";
const PLAYGROUND_NAMES = { en: ["playground", "free play", "sandbox"], de: ["Spielwiese", "freies Spiel", "Sandkasten"] };
const WALKTHROUGH_NAMES = { en: ["walkthrough", "tutorial"], de: ["Rundgang", "Einführung"] };

const readJson = (/** @type {string} */ path) => JSON.parse(readFileSync(path, "utf8"));

/** Terms and questions have no address of their own. @param {string} text */
const searchFor = (text) => ({ file: LAB, id: `scenarios?${new URLSearchParams({ search: text })}` });

/**
 * @param {string} root the repository
 * @param {string} site the folder that is published, with its languages
 * @param {import("../site/site-lab.mjs").SiteLab} full the full module
 */
export function writeCourseEntries(root, site, { lab, languages }) {
  mkdirSync(join(site, "data/search"), { recursive: true });
  for (const lang of languages) {
    const pageTexts = lang === "en" ? {} : readJson(join(site, `data/words/${lang}.json`)).page;
    const course = new CourseEntries(lab, lang, pageTexts);
    const shared = readJson(join(root, `www/course/glossary/shared.${lang}.json`)).entries.map(sharedTerm);
    const entries = [...course.scenarios(), ...course.playgrounds(), ...shared, ...course.terms(), ...course.questions()];
    writeFileSync(join(site, `data/search/${lang}.json`), JSON.stringify(entries));
  }
}

/** @returns {Entry} */
function sharedTerm({ term, text, forms }) {
  return { kind: "term", ...searchFor(term), within: "", title: term, text, keywords: forms };
}

class CourseEntries {
  constructor(lab, lang, pageTexts) {
    this.lab = lab;
    this.lang = lang;
    this.pageTexts = pageTexts;
    this.course = lab.course(lang);
    this.cards = lab.scenarios(lang).filter(({ id }) => !this.course.unlisted.includes(id));
  }

  /** @returns {Entry[]} in the order in which the search lists scenarios that share a keyword */
  scenarios() {
    const ids = this.course.tracks.flatMap(({ lessons }) => lessons);
    const lessons = ids.flatMap((id) => this.cards.filter((card) => card.id === id));
    const walkthroughs = lessons.filter((card) => this.#isWalkthrough(card));
    // These lessons introduce CAP and partitions, which those of earlier tracks only use.
    const basics = lessons.filter(({ system }) => system === "store");
    return [...new Set([...walkthroughs, ...basics, ...lessons, ...this.cards])].map((card) => this.#scenario(card));
  }

  #isWalkthrough({ id }) {
    return this.course.playgrounds.some(({ walkthrough }) => walkthrough === id);
  }

  #scenario(card) {
    const isLesson = card.kind === "lesson";
    const kindName = card.kind[0].toUpperCase() + card.kind.slice(1);
    const groups = [card.kind, this.pageTexts[kindName] ?? card.kind];
    const answer = [card.id, card.looks_for, card.takeaway, ...card.mutants, ...card.falls_names];
    if (isLesson) {
      groups.push(card.system_name, this.course.tracks.find(({ id }) => id === card.track).name);
      groups.push(...this.course.playgrounds.filter(({ system }) => system === card.system).map(({ name }) => name));
      answer.push(...this.#explanations(card.id));
    }
    if (this.#isWalkthrough(card)) groups.push(...this.#own(WALKTHROUGH_NAMES));
    return {
      kind: isLesson ? "lesson" : "scenario",
      file: LAB,
      id: card.id,
      within: card.system_name,
      title: card.title,
      text: card.question,
      keywords: [...card.keywords, ...card.local_keywords],
      groups: [...new Set(groups)],
      answer: answer.join(" "),
    };
  }

  /** @returns {Entry[]} */
  playgrounds() {
    return this.course.playgrounds.map(({ id, system, name }) => {
      const { title, system_name } = this.#read({ scenario: id }, (run) => run.scenario());
      const keywords = [name, system, ...this.#own(PLAYGROUND_NAMES)];
      return { kind: "playground", file: LAB, id, within: system_name, title, text: "", keywords };
    });
  }

  /** @returns {Entry[]} the terms of each system, which lead to its guide */
  terms() {
    return this.course.playgrounds.flatMap(({ id, system, name }) => {
      const place = { file: `docs/systems/${system}.html`, id: "how-it-works", within: name };
      const { glossary } = this.#read({ scenario: id }, (run) => run.help());
      return glossary.map(({ term, text }) => ({ kind: "term", ...place, title: term, text }));
    });
  }

  /** @returns {Entry[]} */
  questions() {
    const questions = this.lab.interview(this.lang).flatMap((group) => group.questions);
    return questions.map(({ question, answer, in_fact, follow_up, follow_up_answer }) => ({
      kind: "question",
      ...searchFor(question),
      within: "",
      title: question,
      text: "",
      answer: [answer, in_fact, follow_up, follow_up_answer].join(" "),
    }));
  }

  /** English names apply in every language. */
  #own(names) {
    return [...new Set([...names.en, ...(names[this.lang] ?? [])])];
  }

  /** The texts of a lesson and of its run with the fix. */
  #explanations(scenario) {
    const { plan, texts } = this.#read({ scenario }, (run) => ({ plan: run.fixPlan(), texts: explanationOf(run) }));
    return plan ? [...texts, ...this.#read({ scenario, plan }, explanationOf)] : texts;
  }

  #read(source, read) {
    const opened = this.lab.Lab.open(source, { lang: this.lang });
    if (!opened.ok) throw new Error(`${source.scenario}: ${opened.error.message}`);
    const result = read(opened.value);
    opened.value.free();
    return result;
  }
}

/** A lesson's setup and ending, or the stops of a walkthrough. @returns {string[]} */
function explanationOf(run) {
  const { sentences, happened } = run.scenario();
  const texts = [sentences, happened];
  for (const stop of run.walkthrough()?.stops_us.keys() ?? []) {
    run.goToStop(stop);
    texts.push(run.walkthrough().text);
  }
  return texts;
}
