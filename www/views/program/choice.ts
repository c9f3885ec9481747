/** The question for a Go node, which cannot say itself what it is: its workload, its services and its number of servers. */

import { html } from "lit-html";
import { live } from "lit-html/directives/live.js";
import type { Choice } from "../../app/engine/go/facts.ts";
import { t } from "../../base/language.ts";

const SERVICES = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];
const SIZES = [1, 2, 3, 4, 5, 6, 7, 8, 9];

const picked = ({ currentTarget }: Event) => (currentTarget as HTMLSelectElement).value;

/** @param choice is changed in place. Its workload is empty until the reader has picked one. */
export function choiceFields(choice: Choice, workloads: readonly string[]) {
  const toggle = (service: string, { currentTarget }: Event) => {
    const isOn = (currentTarget as HTMLInputElement).checked;
    choice.services = SERVICES.filter((each) => (each === service ? isOn : choice.services.includes(each)));
  };
  const option = (value: string, chosen: string) => html`<option .selected=${live(value === chosen)}>${value}</option>`;
  const checkbox = (service: string) =>
    html`<label><input type="checkbox" .checked=${live(choice.services.includes(service))} @change=${(event: Event) => toggle(service, event)} />${service}</label>`;
  return html`
    <div class="program-choice">
      <label>${t("Workload")}
        <select @change=${(event: Event) => (choice.workload = picked(event))}>
          <option value="" hidden .selected=${live(choice.workload === "")}></option>
          ${workloads.map((workload) => option(workload, choice.workload))}
        </select>
      </label>
      <label>${t("Servers")}
        <select @change=${(event: Event) => (choice.servers = Number(picked(event)))}>
          ${SIZES.map((size) => option(String(size), String(choice.servers)))}
        </select>
      </label>
      <fieldset><legend>${t("Services that it calls")}</legend>${SERVICES.map(checkbox)}</fieldset>
    </div>`;
}
