//! The last frame of each famous failure and of its remedy on a laptop. Its callout covers no text, no node and no rift.

use super::splits::{LAPTOP, half_of, hidden_by_callout};
use super::write_sheet;
use crate::playground::famous_failures::playground;
use crate::support::lab::{seek, session_of, stored};
use crate::support::legibility::text_faults;
use netsplit_drawing::callout;
use netsplit_drawing::layout::ViewOptions;
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_words::Lang;

pub(super) fn check(system: &str) {
    let playground = playground(system);
    let mut faults = Vec::new();
    let mut sheet = Vec::new();
    for failure in famous_failures(&playground) {
        for with_remedy in [false, true].into_iter().take(1 + usize::from(failure.remedy.is_some())) {
            let run = run_famous_failure(&playground, failure, with_remedy, Lang::En).expect(&failure.id);
            let mut lab = stored(session_of(run.plan), Lang::En, 1.0);
            seek(&mut lab, run.end_us);
            lab.run_mut().set_focus(run.focus);
            let (width, height) = if lab.run().is_pair() { half_of(LAPTOP) } else { LAPTOP };
            for lang in Lang::ALL {
                lab.run_mut().set_lang(lang);
                let options = ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
                let scene = lab.scene(&run.view, &options).expect("the view exists");
                let mut found = text_faults(&scene);
                found.extend(hidden_by_callout(&scene));
                found.extend(scene.find(callout::ID).is_none().then(|| "the callout is missing".to_owned()));
                faults.extend(found.iter().map(|fault| format!("{}, remedy {with_remedy}, {lang:?}: {fault}", failure.id)));
                sheet.push(scene);
            }
        }
    }
    write_sheet(&format!("{system}.endings"), &sheet);
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
