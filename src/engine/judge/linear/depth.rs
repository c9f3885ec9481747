//! Depth-first search with a memo (Wing and Gong, 1993; Lowe, 2017).

use super::memo::Memo;
use super::moves::Move;
use super::window::Window;
use crate::fuel::{Exhausted, Fuel};

/// A state on the current path.
struct Frame {
    position: u32,
    /// The move being tried.
    taken: Option<Move>,
    /// Where its untried moves begin in the common list. They are listed only once the obvious move has failed.
    untried_from: Option<u32>,
}

/// The moves that lead through the whole history, if there are any.
pub(super) fn search(window: &mut Window<'_>, fuel: &mut Fuel) -> Result<Option<Vec<Move>>, Exhausted> {
    let mut config = window.start();
    let stride = config.len();
    let mut memo = Memo::new(stride);
    let (mut path, mut configs, mut untried) = (Vec::<Frame>::new(), Vec::new(), Vec::new());
    loop {
        window.skip_settled(&mut config);
        if window.is_at_end() {
            return Ok(Some(path.iter().filter_map(|frame| frame.taken).collect()));
        }
        let mut next = None;
        if !memo.covers(window.position, &config, &mut window.machine.arrays) {
            next = window.obvious_move(&config);
            path.push(Frame { position: window.position as u32, taken: next, untried_from: None });
            configs.extend_from_slice(&config);
        }
        let next = loop {
            window.charge(memo.bytes() + (configs.len() + untried.len()) * 8 + path.len() * 20, fuel)?;
            if let Some(next) = next {
                break next;
            }
            let Some(frame) = path.last_mut() else { return Ok(None) };
            config.copy_from_slice(&configs[configs.len() - stride..]);
            window.slide_back_to(frame.position as usize);
            let from = *frame.untried_from.get_or_insert_with(|| {
                let from = untried.len();
                memo.add(window.position, &config, &mut window.machine.arrays);
                window.list_moves(&config, &mut untried);
                untried.extract_if(from.., |listed| Some(*listed) == frame.taken).for_each(drop);
                from as u32
            });
            if untried.len() > from as usize {
                next = untried.pop();
                frame.taken = next;
            } else {
                path.pop();
                configs.truncate(configs.len() - stride);
            }
        };
        window.make(&mut config, next);
    }
}
