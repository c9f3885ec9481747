//! A region: it serves requests up to its capacity, queues some more, and rejects the rest.
//!
//! The queue is measured in time: each accepted request adds 1/capacity seconds of work. A second's requests arrive as one
//! message, so only the backlog beyond one second counts as waiting.

use super::config::{Config, RegionConfig};
use super::decisions;
use super::message::{Key, Message, Order, Payment, PaymentResult, Timer};
use super::notes;
use super::role::Role;
use netsplit_base::random::{Purpose, in_range, mix};
use netsplit_base::time::SECOND;
use netsplit_base::{Encode, Encoder, LocalTime, NodeId, Note, OpId, encode_fields};
use netsplit_node::{Effects, Input};
use std::collections::VecDeque;
use std::sync::Arc;

/// A region.
#[derive(Clone, Debug)]
pub struct Region {
    config: Arc<Config>,
    /// Index among the nodes of this role.
    at: u8,
    /// The work that it has taken and not done, and when that was so, microseconds.
    work_us: u64,
    since_us: u64,
    /// Jobs in progress, in order of completion.
    serves: VecDeque<Job>,
    /// So many percent of the requests fail.
    fails_percent: u32,
    /// How many times it was drawn which requests fail.
    draws: u64,
    /// Requests take so much longer, microseconds.
    slower_us: u64,
    /// The orders applied since it started. A late copy of one must not undo a later order.
    orders: Vec<OpId>,
    counts: Counts,
}

encode_fields!(Region { work_us, since_us, fails_percent, draws, slower_us, orders, serves; skip config, at, counts });

/// Outcomes of requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Served.
    pub served: u64,
    /// Ended with an error.
    pub failed: u64,
    /// Rejected by a full queue.
    pub refused: u64,
}

#[derive(Clone, Copy, Debug)]
struct Job {
    done_us: u64,
    from: NodeId,
    what: Work,
}

encode_fields!(Job { done_us, from, what });

#[derive(Clone, Copy, Debug)]
enum Work {
    Requests { n: u32, taken: u32, refused: u32 },
    Pay(Payment),
    Check { n: u32 },
}

impl Encode for Work {
    fn encode(&self, to: &mut Encoder) {
        match self {
            Work::Requests { n, taken, refused } => to.put(&(0u32, n, taken, refused)),
            Work::Check { n } => to.put(&(1u32, n)),
            Work::Pay(payment) => to.put(&(2u32, payment)),
        }
    }
}

impl Region {
    /// Before its first start.
    pub fn new(at: u8, config: Arc<Config>) -> Region {
        Region {
            config,
            at,
            work_us: 0,
            since_us: 0,
            serves: VecDeque::new(),
            fails_percent: 0,
            draws: 0,
            slower_us: 0,
            orders: Vec::new(),
            counts: Counts::default(),
        }
    }

    /// The region's configuration.
    pub fn config(&self) -> &RegionConfig {
        &self.config.regions[usize::from(self.at)]
    }

    /// Outcomes of requests since it started.
    pub fn counts(&self) -> Counts {
        self.counts
    }

    /// How many percent of the requests fail.
    pub fn fails_percent(&self) -> u32 {
        self.fails_percent
    }

    /// How much longer requests take than they should, microseconds.
    pub fn slower_us(&self) -> u64 {
        self.slower_us
    }

    /// How many requests wait.
    pub fn waiting(&self, now: LocalTime) -> u64 {
        self.wait_us(now.monotonic_us) * u64::from(self.config().capacity) / SECOND
    }

    /// How long a request that comes now waits, microseconds.
    fn wait_us(&self, now_us: u64) -> u64 {
        self.left_us(now_us).saturating_sub(SECOND)
    }

    fn left_us(&self, now_us: u64) -> u64 {
        self.work_us.saturating_sub(now_us.saturating_sub(self.since_us))
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        let now_us = now.monotonic_us;
        match input {
            Input::Message { from, message } => match message {
                Message::Requests { n, count } => {
                    let room = if out.wants_decisions() { self.room(now_us) } else { 0 };
                    let taken = self.take(now_us, count);
                    let refused = count - taken;
                    out.decision(
                        &decisions::ADMITS,
                        [from.0.into(), count.into(), room, refused.into(), self.config().capacity.into()],
                    );
                    if refused > 0 {
                        self.counts.refused += u64::from(refused);
                        out.note(Note::new(&notes::IS_FULL, [refused.into(), from.0.into()]));
                    }
                    if taken > 0 {
                        self.begin(now_us, from, Work::Requests { n, taken, refused }, out);
                    } else {
                        out.send(from, Message::Responses { n, served: 0, failed: 0, refused });
                    }
                }
                Message::Pay(payment) if self.take(now_us, 1) == 1 => self.begin(now_us, from, Work::Pay(payment), out),
                Message::Pay(payment) => {
                    self.counts.refused += 1;
                    out.note(Note::new(&notes::IS_FULL, [1, from.0.into()]));
                    out.send(from, Message::Paid { id: payment.id, says: PaymentResult::Refused });
                }
                Message::Connect { n } => out.send(from, Message::Connected { n }),
                Message::Check { n } if !self.config().deep_check => out.send(from, Message::Checked { n, well: true }),
                Message::Check { n } if self.take(now_us, 1) == 1 => self.begin(now_us, from, Work::Check { n }, out),
                Message::Check { n } => out.send(from, Message::Checked { n, well: false }),
                Message::Charged { id, value } => self.charged(id, value, out),
                Message::Change { n, order } => self.change(from, n, order, out),
                _ => {}
            },
            Input::Timer(Timer::Work) => {
                while self.serves.front().is_some_and(|job| job.done_us <= now_us) {
                    self.serves.pop_front().into_iter().for_each(|job| self.finish(job, out));
                }
                self.arm(now_us, out);
            }
            _ => {}
        }
    }

    /// How many more requests its capacity and its queue can hold now.
    fn room(&self, now_us: u64) -> u64 {
        let &RegionConfig { capacity, queue, .. } = self.config();
        let capacity = u64::from(capacity);
        let most_us = SECOND + u64::from(queue) * SECOND / capacity;
        most_us.saturating_sub(self.left_us(now_us)) * capacity / SECOND
    }

    /// Takes as many of these requests as it has room for.
    fn take(&mut self, now_us: u64, count: u32) -> u32 {
        let taken = self.room(now_us).min(u64::from(count));
        self.work_us = self.left_us(now_us) + taken * SECOND / u64::from(self.config().capacity);
        self.since_us = now_us;
        taken as u32
    }

    fn begin(&mut self, now_us: u64, from: NodeId, what: Work, out: &mut Effects<Role>) {
        let takes_us = self.wait_us(now_us) + self.config().service_us + self.slower_us;
        // Replies leave in request order, even if an earlier job is slower.
        let done_us = self.serves.back().map_or(0, |job| job.done_us).max(now_us + takes_us);
        self.serves.push_back(Job { done_us, from, what });
        if self.serves.len() == 1 {
            self.arm(now_us, out);
        }
    }

    fn arm(&self, now_us: u64, out: &mut Effects<Role>) {
        if let Some(job) = self.serves.front() {
            let after_us = job.done_us.saturating_sub(now_us);
            out.set_timer(Timer::Work, after_us, after_us);
        }
    }

    fn finish(&mut self, job: Job, out: &mut Effects<Role>) {
        match job.what {
            Work::Requests { n, taken, refused } => {
                let failed = self.serve(taken);
                out.send(job.from, Message::Responses { n, served: taken - failed, failed, refused });
            }
            Work::Check { n } => {
                let well = self.fail(1) == 0;
                out.send(job.from, Message::Checked { n, well });
            }
            Work::Pay(payment) => out.send(Config::PAYMENTS, Message::Charge(payment)),
        }
    }

    /// Serves requests of users, and says how many of them end with an error.
    fn serve(&mut self, count: u32) -> u32 {
        let failed = self.fail(count);
        self.counts.failed += u64::from(failed);
        self.counts.served += u64::from(count - failed);
        failed
    }

    /// How many of so many requests end with an error: their share, and what is left of a whole one by chance.
    fn fail(&mut self, count: u32) -> u32 {
        let exact = u64::from(count) * u64::from(self.fails_percent);
        if exact == 0 {
            return 0;
        }
        self.draws += 1;
        let draw = mix(self.config.seed, Purpose::Answer, self.config.region(self.at).0.into(), self.draws);
        (exact / 100) as u32 + u32::from(in_range(draw, 0, 99) < exact % 100)
    }

    /// The payment is made; the user hears of it, unless an error comes after it.
    fn charged(&mut self, id: Key, value: u64, out: &mut Effects<Role>) {
        let says = if self.serve(1) == 0 { PaymentResult::Done(value) } else { PaymentResult::Failed };
        if says == PaymentResult::Failed {
            out.note(Note::new(&notes::LOSES_PAYMENT, [id.client.0.into(), u64::from(id.n) + 1]));
        }
        out.send(id.client, Message::Paid { id, says });
    }

    fn change(&mut self, from: NodeId, n: u32, order: Order, out: &mut Effects<Role>) {
        let op = OpId { client: from, n };
        if self.orders.contains(&op) && !self.config.old.repeats_orders {
            return out.send(from, Message::Changed { n });
        }
        self.orders.push(op);
        let (was_failing, was_slow) = (self.fails_percent > 0, self.slower_us > 0);
        match order {
            Order::Fail(percent) => self.fails_percent = percent,
            Order::Slow(by_us) => self.slower_us = by_us,
            Order::Weigh(..) | Order::Drain(..) => return,
        }
        out.note(match order {
            Order::Fail(percent) if percent > 0 => Note::new(&notes::STARTS_FAILING, [percent.into()]),
            Order::Slow(by_us) if by_us > 0 => Note::new(&notes::IS_SLOWED, [by_us]),
            Order::Fail(_) if !was_failing => Note::new(&notes::HAS_NO_ERRORS, []),
            Order::Slow(_) if !was_slow => Note::new(&notes::HAS_NO_DELAY, []),
            _ if self.slower_us > 0 => Note::new(&notes::STAYS_SLOW, [self.slower_us]),
            _ if self.fails_percent > 0 => Note::new(&notes::KEEPS_FAILING, [self.fails_percent.into()]),
            _ => Note::new(&notes::IS_REPAIRED, []),
        });
        out.send(from, Message::Changed { n });
    }
}
