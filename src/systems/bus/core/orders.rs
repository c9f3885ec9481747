//! The order service: it saves each change of an order, and has an event published for it.

use super::config::{Config, ORDERS};
use super::event::{BusinessEvent, BusinessId, Kind, Lineage};
use super::message::{Message, Purchase};
use super::node::Node;
use super::notes::{self, note};
use super::outbox::Outbox;
use super::record::Record;
use super::relay::Relay;
use super::rules::Publishing;
use super::table::Table;
use netsplit_base::{NodeId, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};

#[derive(Clone, Debug)]
pub struct Orders {
    pub(crate) publishing: Publishing,
    takes_cancellations: bool,
    /// The latest change of each order, by its number.
    pub(crate) orders: Table<Option<BusinessEvent>>,
    /// The sender of each request that the service has seen, by its number. A request from before a restart has the service itself.
    senders: Table<Option<NodeId>>,
    /// Without a transactional outbox this list is in memory only.
    pub(crate) outbox: Outbox,
}

encode_fields!(Orders { orders, senders, outbox; skip publishing, takes_cancellations });

impl Orders {
    pub fn new(config: Config) -> Orders {
        let publishing = config.rules.publishing();
        let own_relay = (publishing != Publishing::Outbox).then(|| Relay::new(config));
        Orders {
            publishing,
            takes_cancellations: config.takes_cancellations,
            orders: Table::default(),
            senders: Table::default(),
            outbox: Outbox::new(config, own_relay),
        }
    }

    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { disk } => {
                disk.into_iter().filter_map(Slot::intact).for_each(|record| self.recover(&record));
                self.outbox.attempt_publish(out);
            }
            Input::Message { from, message: Message::Order(number, purchase) } => self.on_order(from, number, purchase, out),
            Input::Persisted(write) => {
                for event in self.outbox.on_persisted(write, out) {
                    let kind = match (self.publishing, event.kind) {
                        (Publishing::Outbox, Kind::ORDER_CANCELED) => &notes::SAVES_CANCELLATION,
                        (Publishing::Outbox, _) => &notes::SAVES_BOTH,
                        _ => &notes::SAVES_ORDER,
                    };
                    out.note(note(kind, [event.order]));
                }
            }
            input => {
                let sent = self.outbox.handle(input, out);
                self.on_sent(&sent, out);
            }
        }
    }

    fn recover(&mut self, record: &Record) {
        match record {
            Record::Saved { event, in_outbox } => {
                *self.senders.row(event.id.serial) = Some(ORDERS);
                *self.orders.row(event.order) = Some(*event);
                self.outbox.rows.extend(in_outbox.then_some(*event));
            }
            Record::Marked(ids) => _ = self.outbox.remove(ids),
            _ => {}
        }
    }

    fn on_order(&mut self, client: NodeId, number: u32, purchase: Purchase, out: &mut Effects<Node>) {
        if self.senders.row(number).replace(client).is_some() {
            return;
        }
        let Some(event) = self.event_for(number, purchase) else {
            return out.send(client, Message::Confirm(number, false));
        };
        if self.publishing == Publishing::BeforeCommit {
            out.note(note(&notes::PUBLISHES_FIRST, [event.order]));
            self.outbox.rows.push_back(event);
            self.outbox.attempt_publish(out);
        } else {
            let write = self.save(event, out);
            self.outbox.add_after(write, event);
        }
    }

    /// The event of a request; `None` if it cancels an order that is unknown, already canceled or left to a saga.
    fn event_for(&self, number: u32, purchase: Purchase) -> Option<BusinessEvent> {
        let id = BusinessId { source: ORDERS, serial: number };
        match purchase {
            Purchase::Place(kind, basket) => {
                Some(BusinessEvent { id, kind, order: number, version: 1, basket, lineage: Lineage::default() })
            }
            Purchase::Cancel(order) => {
                let placed = self.orders.value(order).filter(|latest| self.takes_cancellations && latest.version == 1)?;
                Some(BusinessEvent { id, kind: Kind::ORDER_CANCELED, version: 2, ..placed })
            }
        }
    }

    /// Commits a change, and confirms it when it is on disk.
    fn save(&mut self, event: BusinessEvent, out: &mut Effects<Node>) -> WriteId {
        *self.orders.row(event.order) = Some(event);
        let write = out.persist(Record::Saved { event, in_outbox: self.publishing == Publishing::Outbox });
        if let Some(client) = self.senders.value(event.id.serial) {
            out.send_after(client, Message::Confirm(event.id.serial, true), Some(write));
        }
        write
    }

    fn on_sent(&mut self, sent: &[BusinessEvent], out: &mut Effects<Node>) {
        match self.publishing {
            Publishing::Outbox => Outbox::save_marks(sent, out),
            Publishing::BeforeCommit => sent.iter().for_each(|event| _ = self.save(*event, out)),
            Publishing::AfterCommit => {}
        }
    }
}
