//! The numbers and fields that a figure's page shows, as they are at the cursor.

use crate::inspect::availability::Availability;
use crate::playground::famous_failures::FamousFailurePhase;
use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_scenario::lesson::node_named;
use netsplit_scenario::measure::{Reading, split_run};
use netsplit_timeline::outages::lasting;
use netsplit_timeline::watch::field_of;
use netsplit_toolkit::entry;
use netsplit_toolkit::figure::Output;
use netsplit_toolkit::service::ServiceState;
use netsplit_words::{self as words, render};

const OUTAGE: &str = "outage";
const SERVICE: &str = "service";

/// Reads a run's outputs by name. With `second` before it, a name is about the second run of a pair.
#[derive(Clone, Copy)]
pub struct Outputs<'a> {
    run: &'a OpenRun,
}

/// What an output shows at the cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shown {
    Text(String),
    /// The run does not show it at this moment.
    Nothing,
    UnknownName,
}

enum Outage {
    Over { length_us: u64 },
    GoesOn { length_us: u64 },
}

impl<'a> Outputs<'a> {
    pub fn of(run: &'a OpenRun) -> Outputs<'a> {
        Outputs { run }
    }

    /// The system's own names, and then the common ones. Fields, roles and the measures of lessons are outputs too.
    pub(super) fn names(&self) -> Vec<&'static str> {
        let mut names = Vec::new();
        let outage = self.run.run_kind().has_status_card().then_some(OUTAGE);
        let own = declared(self.run.session().whole()).iter().map(|(name, _)| *name);
        for name in own.chain(outage).chain([SERVICE, "time"]) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    pub fn read(&self, written: &str) -> Shown {
        let (which, name) = split_run(written);
        if !self.run.sides().contains(&which) {
            return Shown::UnknownName;
        }
        let shown = match self.read_declared(which, name) {
            // A system's own measure of an outage may never get a value.
            Some(Shown::Nothing) if name == OUTAGE && self.has_ended() => self.read_outage(which),
            Some(declared) => declared,
            None => self.read_common(which, name),
        };
        match shown {
            Shown::Text(_) if self.run.hides_answers() => Shown::Nothing,
            shown => shown,
        }
    }

    /// A system may declare a name several times. The first source that has a value counts.
    fn read_declared(&self, which: RunSide, name: &str) -> Option<Shown> {
        let part = self.run.session().part(which);
        let mut found = None;
        for (_, output) in declared(part).iter().filter(|(known, _)| *known == name) {
            let shown = match output {
                Output::Measure(measure) => self.read_measure(which, measure),
                Output::Read(read) => self.text(which, read(part)),
            };
            if let Shown::Text(_) = shown {
                return Some(shown);
            }
            found = Some(Shown::Nothing);
        }
        found
    }

    fn read_common(&self, which: RunSide, name: &str) -> Shown {
        let part = self.run.session().part(which);
        match name {
            OUTAGE if self.run.run_kind().has_status_card() => self.read_outage(which),
            SERVICE => Availability::of(self.run).service(which).map_or(Shown::Nothing, |service| Shown::Text(service.headline)),
            role if is_role(part, role) => self.text(which, node_named(role, part).map(|node| FieldValue::Node(Some(node)))),
            measure => self.read_measure(which, measure),
        }
    }

    /// Unlike a lesson's measure, it may begin with a role or with a name that has spaces.
    fn read_measure(&self, which: RunSide, measure: &str) -> Shown {
        let part = self.run.session().part(which);
        if let Some((owner, field)) = measure.split_once('.')
            && fields(part).contains(&field)
            && (part.naming().node(owner).is_some() || is_role(part, owner))
        {
            let node = node_named(owner, part).and_then(|id| part.node(id));
            return self.text(which, node.and_then(|node| Some(field_of(&node, field)?.into_owned())));
        }
        let measure = if which == RunSide::Second { format!("second {measure}") } else { measure.to_owned() };
        let reading = Reading::here(self.run.session(), self.run.lang());
        if reading.is_measure(&measure) { self.text(which, reading.value(&measure)) } else { Shown::UnknownName }
    }

    /// The length of the latest outage, once that is over. At a famous failure's end, it also tells of none and of one that goes on.
    fn read_outage(&self, which: RunSide) -> Shown {
        let duration = |length_us| self.text(which, Some(FieldValue::DurationUs(length_us)));
        match self.latest_outage(which) {
            Some(Outage::Over { length_us }) => duration(length_us),
            _ if !self.has_ended() => Shown::Nothing,
            Some(Outage::GoesOn { length_us }) => {
                let lang = self.run.lang();
                Shown::Text(words::format(lang, "output.more-than", &[("time", &words::duration(lang, length_us))]))
            }
            None => duration(0),
        }
    }

    fn has_ended(&self) -> bool {
        FamousFailurePhase::of(self.run) == Some(FamousFailurePhase::Ended)
    }

    /// The time in which a cluster starts is no outage, unless an action falls into it.
    fn latest_outage(&self, which: RunSide) -> Option<Outage> {
        let now_us = self.run.session().cursor().moment.at_us;
        let first_action_us = self.run.interventions().first().map_or(u64::MAX, |first| first.at.at_us);
        let mut has_started = false;
        let mut latest = None;
        let mut since_us = None;
        for change in lasting(self.run.session().log().service_changes(which)) {
            if change.at_us > now_us {
                break;
            }
            if change.state.is_outage() {
                since_us.get_or_insert(change.at_us);
                continue;
            }
            if let Some(from_us) = since_us.take()
                && (has_started || first_action_us < change.at_us)
            {
                latest = Some(Outage::Over { length_us: change.at_us - from_us });
            }
            has_started |= change.state == ServiceState::Up;
        }
        since_us.map(|from_us| Outage::GoesOn { length_us: now_us - from_us }).or(latest)
    }

    fn text(&self, which: RunSide, value: Option<FieldValue>) -> Shown {
        let context = self.run.context_of(which);
        match value {
            Some(FieldValue::Int(count @ 0..)) => Shown::Text(render::count(context.lang, count as u64)),
            Some(value) => Shown::Text(words::field_value(context.lang, &value, &context.names)),
            None => Shown::Nothing,
        }
    }
}

/// The names of the fields that a run's nodes can have.
pub(super) fn fields(run: &dyn Run) -> Vec<&'static str> {
    let mut names = vec!["role"];
    for (key, _) in run.info().fields {
        names.extend(key.rsplit('.').next());
    }
    names
}

fn declared(run: &dyn Run) -> &'static [(&'static str, Output)] {
    entry(run.info().id).map_or(&[], |entry| entry.outputs)
}

fn is_role(run: &dyn Run, name: &str) -> bool {
    run.info().roles.iter().any(|role| role.name().eq_ignore_ascii_case(name))
}
