//! Native trace import speed.

mod support;

fn main() {
    support::import::measure(&support::native::PLACE, |figure| println!("{figure}"));
}
