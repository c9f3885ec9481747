//! What each block has done for a request, while the chain holds only that request.

use super::frame::{Frame, hue};
use crate::core::block::BlockId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Role;

/// The jobs of the request's own block and of the three after it.
const KEYS: [&str; 4] = ["job.proposes", "job.locks", "job.commits", "job.announces"];

pub(super) struct Job {
    pub(super) block: BlockId,
    /// The color of the request.
    pub(super) hue: Role,
    /// The job in two words, and how the block does it.
    pub(super) title: String,
    pub(super) detail: String,
}

/// The jobs that are done. The first and the last block do theirs by being sent, and the others by their certificates.
pub(super) fn find(frame: &Frame<'_>) -> Vec<Job> {
    let Some(tip) = frame.tip() else { return Vec::new() };
    let mut chain = Vec::from_iter(frame.blocks.chain(tip.id).take_while(|block| block.id.view > 0).take(KEYS.len() + 1));
    chain.reverse();
    let Some((first, later)) = chain.split_first() else { return Vec::new() };
    let is_alone = first.id.digest.request.is_some() && later.iter().all(|block| block.id.digest.request.is_none());
    let is_consecutive = tip.id.view == first.id.view + later.len() as u64;
    if !is_alone || !is_consecutive || chain.len() > KEYS.len() {
        return Vec::new();
    }
    let request = frame.content(first.id);
    let mut jobs = Vec::new();
    for (index, (block, key)) in chain.iter().zip(KEYS).enumerate() {
        if block.is_certified || index == 0 || index == KEYS.len() - 1 {
            let title = frame.say(key, &[("request", &request)]);
            jobs.push(Job { block: block.id, hue: hue(first.id), title, detail: frame.word(&format!("{key}.detail")) });
        }
    }
    jobs
}
