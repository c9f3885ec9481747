//! A random diagram for an exam question.

use netsplit_base::random::{Purpose, Sequence};

const PROCESSES: [char; 3] = ['P', 'Q', 'R'];

/// An event's process, and its index there.
type Place = (usize, usize);

/// Each message is received after the events so far, so no event can precede itself.
pub(super) fn text(seed: u64) -> String {
    let mut random = Sequence::new(seed, Purpose::Workload, 0);
    let first = random.range(0, 2) as usize;
    let mut lengths = [0; PROCESSES.len()];
    let mut messages: Vec<[Place; 2]> = Vec::new();
    // Each process has one local event. There are three or four messages.
    for round in 0..4 {
        let process = (first + round) % PROCESSES.len();
        if round < PROCESSES.len() {
            lengths[process] += 1;
        }
        if round > 0 || random.chance(500_000) {
            let sender = random.range(0, 2) as usize;
            let receiver = (sender + random.range(1, 2) as usize) % PROCESSES.len();
            messages.push([(sender, lengths[sender]), (receiver, lengths[receiver])]);
            lengths[sender] += 1;
            lengths[receiver] += 1;
        }
    }
    written(lengths, &messages)
}

/// The events get their letters row by row, so that the letters tell nothing about their order.
fn written(lengths: [usize; PROCESSES.len()], messages: &[[Place; 2]]) -> String {
    let letter = |(process, index): Place| char::from(b'a' + (lengths[..process].iter().sum::<usize>() + index) as u8);
    let mut text = String::new();
    for (process, name) in PROCESSES.into_iter().enumerate() {
        text.extend([name, ':']);
        for index in 0..lengths[process] {
            text.extend([' ', letter((process, index))]);
        }
        text.push('\n');
    }
    for &[send, receipt] in messages {
        text += &format!("{} -> {}\n", letter(send), letter(receipt));
    }
    text
}
