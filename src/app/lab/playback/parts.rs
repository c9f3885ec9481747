//! The types that borrow a [`Playback`].

use crate::algorithm::AlgorithmReader;
use crate::compare::Comparison;
use crate::diagram::SpaceTime;
use crate::experiment::Experiment;
use crate::failure::Shortener;
use crate::graft::Grafter;
use crate::moves::{Mover, Moves, Sweeper};
use crate::narrator::Narrator;
use crate::playback::Playback;
use crate::press::Presser;
use crate::run::OpenRun;
use crate::stage::Stage;
use crate::stills::Stills;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;

impl Playback {
    /// The run, with its rows at the cursor.
    pub fn run(&self) -> &OpenRun {
        &self.run
    }

    pub fn run_mut(&mut self) -> &mut OpenRun {
        &mut self.run
    }

    /// The run as the reader sees it at this moment.
    pub fn stage(&self) -> Stage<'_> {
        Stage {
            run: &self.run,
            playing: self.transport.playing,
            speed: self.transport.speed,
            shown_end_us: self.moves().shown_end_us(),
            is_moved: self.moves().latest().is_some(),
            is_still: false,
            callout: self.pacer().and_then(|pacer| pacer.callout.as_ref()),
        }
    }

    /// The algorithm beside the picture.
    pub fn algorithm(&self) -> AlgorithmReader<'_> {
        AlgorithmReader::new(&self.run, self.narrator.caption(), self.transport.playing)
    }

    /// The reader's presses.
    pub fn presser(&mut self) -> Presser<'_> {
        Presser { playback: self }
    }

    /// The reader's playback, with its captions and stops.
    pub fn narrator(&mut self) -> Narrator<'_> {
        Narrator { playback: self }
    }

    /// Moves actions to other times.
    pub fn mover(&mut self) -> Mover<'_> {
        Mover { playback: self }
    }

    /// Tries all times of an action.
    pub fn sweeper(&mut self) -> Sweeper<'_> {
        Sweeper { playback: self }
    }

    /// The comparison with another branch.
    pub fn comparison(&mut self) -> Comparison<'_> {
        Comparison { playback: self }
    }

    /// The reader's actions beyond a lesson's steps.
    pub fn experiment(&mut self) -> Experiment<'_> {
        Experiment { playback: self }
    }

    /// Makes branches from scripts.
    pub fn grafter(&mut self) -> Grafter<'_> {
        Grafter { playback: self }
    }

    /// Shrinks the way to a violation.
    pub fn shortener(&mut self) -> Shortener<'_> {
        Shortener { playback: self }
    }

    /// The space-time diagram.
    pub fn space_time(&mut self) -> SpaceTime<'_> {
        SpaceTime { playback: self }
    }

    /// Pictures that stand alone.
    pub fn stills(&mut self) -> Stills<'_> {
        Stills { playback: self, has_algorithm: false }
    }

    /// The actions that can move to another time, and those that have.
    pub fn moves(&self) -> Moves<'_> {
        Moves { run: &self.run, state: &self.moves }
    }

    /// The picture of a view at the cursor; `None` if the run has no such view. The tests of users call it, as the example shows.
    pub fn scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        self.stage().scene(view, options)
    }
}
