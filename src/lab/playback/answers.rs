//! *Hide the answers*: view state that turns a picture into a problem for the reader. It never changes the run.

use super::Playback;
use netsplit_drawing::layout::ViewOptions;
use netsplit_toolkit as systems;
use netsplit_toolkit::given::Answers;
use netsplit_toolkit::past::Past;

impl Playback {
    /// Leaves only the question in the [`question_views`](Self::question_views), or brings the answers back. While they are hidden,
    /// a violation gets no chip, no mark on the time bar and no pause, and a run's summary has no counts. Queries such as
    /// `verdicts` still report everything.
    pub fn hide_answers(&mut self, hidden: bool) {
        self.answers = if hidden { Answers::Hidden } else { Answers::Shown };
        self.set_pause_on(self.pause_on);
    }

    #[doc(hidden)]
    pub fn hides_answers(&self) -> bool {
        self.answers == Answers::Hidden
    }

    /// The views of this run that can hide their answers. The system's own comes first.
    pub fn question_views(&self) -> Vec<&'static str> {
        let known = self.views();
        [self.own_question_view(), Some("history")].into_iter().flatten().filter(|view| known.contains(view)).collect()
    }

    fn own_question_view(&self) -> Option<&'static str> {
        let question = systems::question(self.session.run().info().id)?;
        if (question.text)(&self.plans[self.focus().index()]).is_some() {
            return Some(question.view);
        }
        // Some views pose their question about any run.
        let options = ViewOptions::sized(960.0, 600.0);
        let posed = (question.draw)(&self.view_input(&options), Past::of(self), Answers::Hidden);
        posed.is_some().then_some(question.view)
    }
}
