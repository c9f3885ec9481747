//! Breadth-first search: carries all possible states from one answer to the next, and forgets the earlier ones.

use super::memo::Memo;
use super::moves::{Config, Move};
use super::window::Window;
use crate::fuel::{Exhausted, Fuel};
use std::rc::Rc;

/// The moves that lead through the whole history, if there are any.
pub(super) fn search(window: &mut Window<'_>, fuel: &mut Fuel) -> Result<Option<Vec<Move>>, Exhausted> {
    let mut config = window.start();
    let layer = || Layer { memo: Memo::new(config.len()), paths: Vec::new() };
    let (mut current, mut next) = (layer(), layer());
    current.add(window, &config, Path::default);
    while !window.is_at_end() {
        let passing = current.expand(window, &mut config, fuel)?;
        if passing.is_empty() {
            return Ok(None);
        }
        let (target, called) = (window.pending[0], window.called);
        window.slide();
        for (at, path) in passing {
            let Some(reached) = current.memo.get(at) else { continue };
            config.copy_from_slice(reached);
            window.follow_slide(&mut config, target, called);
            next.add(window, &config, || path);
            window.charge(0, fuel)?;
        }
        current.memo.clear();
        current.paths.clear();
        std::mem::swap(&mut current, &mut next);
    }
    Ok(current.paths.first().map(Path::moves))
}

/// The states at one position of the window, each with the path to it.
struct Layer {
    memo: Memo,
    paths: Vec<Path>,
}

impl Layer {
    fn add(&mut self, window: &mut Window<'_>, config: &Config, path: impl FnOnce() -> Path) {
        if !self.memo.covers(0, config, &mut window.machine.arrays) {
            self.memo.add(0, config, &mut window.machine.arrays);
            self.paths.push(path());
        }
    }

    /// Adds all states that can be reached before the target's answer, and returns those that can pass it.
    fn expand(&mut self, window: &mut Window<'_>, config: &mut Config, fuel: &mut Fuel) -> Result<Vec<(usize, Path)>, Exhausted> {
        let (mut passing, mut moves, mut from) = (Vec::new(), Vec::new(), config.to_vec());
        for at in 0.. {
            let Some(path) = self.paths.get(at).cloned() else { break };
            let Some(reached) = self.memo.get(at) else { continue };
            if window.must_pass(reached) {
                passing.push((at, path));
                continue;
            }
            from.copy_from_slice(reached);
            window.list_moves(&from, &mut moves);
            while let Some(next) = moves.pop() {
                if next == Move::Pass {
                    passing.push((at, path.then(next)));
                } else {
                    config.copy_from_slice(&from);
                    window.make(config, next);
                    self.add(window, config, || path.then(next));
                }
                window.charge(2 * self.memo.bytes() + self.paths.len() * 128, fuel)?;
            }
        }
        Ok(passing)
    }
}

/// A list of moves that shares its beginning with others.
#[derive(Clone, Default)]
struct Path(Option<Rc<(Path, Move)>>);

impl Path {
    fn then(&self, next: Move) -> Path {
        Path(Some(Rc::new((self.clone(), next))))
    }

    fn moves(&self) -> Vec<Move> {
        let links = std::iter::successors(self.0.as_deref(), |(before, _)| before.0.as_deref());
        let mut moves: Vec<Move> = links.map(|(_, last)| *last).collect();
        moves.reverse();
        moves
    }
}

impl Drop for Path {
    /// Without recursion, which would overflow the stack.
    fn drop(&mut self) {
        while let Some((mut before, _)) = self.0.take().and_then(Rc::into_inner) {
            self.0 = before.0.take();
        }
    }
}
