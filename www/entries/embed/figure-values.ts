/** Reads the settings that a figure's page writes, such as `ttl=60 s`. It needs no wasm, so it works before the lab loads. */

import { t } from "../../base/language.ts";
import type { FigureNames, NamedSetting } from "../../netsplit.js";

/** The written words, with the plan's value for them. Words without a value, such as `ttl= s`, only name a setting and a unit. */
export type Read = { setting: NamedSetting; value: number | null; scale: number } | { mistake: string };

/** What each written unit is worth in the plan's unit. The first one is the example in messages. */
const SCALES: Record<NamedSetting["unit"], Record<string, number>> = {
  us: { s: 1e6, ms: 1e3, us: 1, µs: 1, min: 60e6, h: 3600e6 },
  ppm: { "%": 1e4, ppm: 1 },
  mtok: { "": 1e3 },
  "": { "": 1 },
};
const OFF_AND_ON = [
  ["off", "false", "no"],
  ["on", "true", "yes"],
];

const plain = (name: string) =>
  name
    .trim()
    .toLowerCase()
    .replace(/[\s-]+/g, "_");

export function readSetting(words: string, { settings }: FigureNames): Read {
  const [, name = "", written = ""] = /^([^=]*)=?(.*)$/s.exec(words) ?? [];
  const named = (wanted: string) => settings.find((setting) => plain(setting.name) === wanted);
  // Plans have the unit in the name.
  const setting = named(plain(name)) ?? named(plain(name).replace(/_(us|ppm|mtok)(?=_|$)/, ""));
  if (!setting) return { mistake: noSuchSetting(name, settings) };
  const choice = choiceIn(written, setting);
  return choice < 0 ? readNumber(written, setting) : { setting, value: choice, scale: 1 };
}

function choiceIn(written: string, { choices, max, unit }: NamedSetting) {
  if (choices.length > 0) return choices.findIndex((choice) => plain(choice) === plain(written));
  return max === 1 && unit === "" ? OFF_AND_ON.findIndex((words) => words.includes(plain(written))) : -1;
}

function readNumber(written: string, setting: NamedSetting): Read {
  const [, digits, unit = ""] = /^\s*(-?\d*\.?\d+(?:e[+-]?\d+)?)?\s*(.*?)\s*$/is.exec(written) ?? [];
  const scales = setting.name.includes("percent") ? { "%": 1, "": 1 } : SCALES[setting.unit];
  const scale = new Map(Object.entries(scales)).get(unit.toLowerCase());
  if (scale === undefined && setting.unit in { us: 1, ppm: 1 }) {
    // No unit can change a zero.
    if (unit === "" && Number(digits) === 0 && setting.min === 0) return { setting, value: 0, scale: 1 };
    const units = Object.keys(scales).join(", ");
    return { mistake: t("{name} needs a number with one of these units: {units}.", { name: setting.name, units }) };
  }
  if (scale === undefined) return { mistake: allowedValues(setting) };
  if (digits === undefined) return { setting, value: null, scale };
  const value = scale === 1 ? Number(digits) : Math.round(Number(digits) * scale);
  const isAllowed = Number.isInteger(value) && value >= setting.min && value <= setting.max;
  return isAllowed ? { setting, value, scale } : { mistake: allowedValues(setting) };
}

function allowedValues({ name, unit, min, max, choices }: NamedSetting) {
  const named = max === 1 && choices.length === 0 ? ["off", "on"] : choices;
  if (named.length > 0) return t("{name} must be one of: {values}.", { name, values: named.join(", ") });
  if (unit === "") return t("{name} must be a whole number from {min} to {max}.", { name, min, max });
  const [[written, scale] = ["", 1]] = Object.entries(SCALES[unit]);
  const amount = (value: number) => `${value / scale} ${written}`.trim();
  return t("{name} must be from {min} to {max}.", { name, min: amount(min), max: amount(max) });
}

function noSuchSetting(name: string, settings: NamedSetting[]) {
  const names = (areRules: boolean) =>
    settings
      .filter(({ is_rule }) => is_rule === areRules)
      .map(({ name }) => name)
      .join(", ") || t("none");
  return t('There is no setting "{name}". The settings are: {settings}. The broken rules are: {rules}.', {
    name: name.slice(0, 80),
    settings: names(false),
    rules: names(true),
  });
}

/** Whether an output's name is surely wrong. Only a loaded lab can check a node's name or a lesson's measure. */
export function isWrongOutput(written: string, { outputs, fields }: FigureNames, roles: string[]) {
  const name = written.replace(/^second /, "");
  if (name.includes(" ") || /^\d/.test(name)) return false;
  const field = /\.(.*)/.exec(name)?.[1];
  return field === undefined ? !outputs.includes(name) && !roles.includes(name.toLowerCase()) : !fields.includes(field);
}

export function noSuchOutput(name: string, { outputs, fields }: FigureNames) {
  return t(
    'There is no output "{name}". Write one of {outputs}, or a node or a role with a dot and one of its fields: {fields}.',
    {
      name: name.slice(0, 80),
      outputs: outputs.join(", "),
      fields: fields.join(", "),
    },
  );
}
