//! The last frame of each famous failure and of its remedy. Every text can be read. On a laptop, its callout covers no text, no node
//! and no rift. A phone has the callout outside the picture.

use super::splits::{LAPTOP, STAGES, half_of, hidden_by_callout};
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
            for lang in Lang::ALL {
                lab.run_mut().set_lang(lang);
                for stage in STAGES {
                    let (width, height) = if lab.run().is_pair() { half_of(stage) } else { stage };
                    let callout_elsewhere = stage != LAPTOP;
                    let options =
                        ViewOptions { lang, verdicts_elsewhere: true, callout_elsewhere, ..ViewOptions::sized(width, height) };
                    let scene = lab.scene(&run.view, &options).expect("the view exists");
                    let mut found = text_faults(&scene);
                    found.extend(hidden_by_callout(&scene));
                    if !callout_elsewhere && scene.find(callout::ID).is_none() {
                        found.push("the callout is missing".to_owned());
                    }
                    let picture = format!("{}, remedy {with_remedy}, {lang:?}, {width} x {height}", failure.id);
                    faults.extend(found.iter().map(|fault| format!("{picture}: {fault}")));
                    sheet.push(scene);
                }
            }
        }
    }
    write_sheet(&format!("{system}.endings"), &sheet);
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
