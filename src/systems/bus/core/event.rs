//! Business events, and the envelope in which the bus carries a copy of one.

use netsplit_base::{NodeId, encode_fields};

/// The identity of a business event: its publisher and that one's number for it. All copies of the event share it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BusinessId {
    pub(crate) source: NodeId,
    pub(crate) serial: u32,
}

encode_fields!(BusinessId { source, serial });

/// A detail type, as an index into the design's list. The built-in ones come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kind(pub(crate) u8);

encode_fields!(Kind(index));

macro_rules! built_in_kinds {
    ($($index:literal $constant:ident $name:literal,)*) => {
        impl Kind {
            $(pub const $constant: Kind = Kind($index);)*
            pub(crate) const BUILT_IN: &[&str] = &[$($name),*];
        }
    };
}

built_in_kinds! {
    0 ORDER_PLACED "OrderPlaced",
    1 ORDER_CANCELED "OrderCanceled",
    2 RESERVE_STOCK "ReserveStock",
    3 STOCK_RESERVED "StockReserved",
    4 STOCK_REFUSED "StockRefused",
    5 RELEASE_STOCK "ReleaseStock",
    6 STOCK_RELEASED "StockReleased",
    7 CHARGE_CARD "ChargeCard",
    8 CARD_CHARGED "CardCharged",
    9 CARD_DECLINED "CardDeclined",
    10 REFUND_CARD "RefundCard",
    11 CARD_REFUNDED "CardRefunded",
    12 SHIP_ORDER "ShipOrder",
    13 ORDER_SHIPPED "OrderShipped",
    14 SHIPPING_REFUSED "ShippingRefused",
}

/// The contents of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Basket {
    /// The UTF-8 bytes of a short word, the first one highest, padded with zeros.
    pub item: u64,
    /// The price in dollars.
    pub total: u32,
    pub ship: bool,
    /// Whether the order has a field that makes some consumers fail.
    pub poison: bool,
    /// The index of the declared event that the order carries.
    pub sample: Option<u8>,
}

encode_fields!(Basket { item, total, ship, poison, sample });

/// A change of one order, or a command about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BusinessEvent {
    pub(crate) id: BusinessId,
    pub(crate) kind: Kind,
    pub(crate) order: u32,
    /// The order's version: 1 when placed, 2 when canceled.
    pub(crate) version: u8,
    pub(crate) basket: Basket,
    pub(crate) lineage: Lineage,
}

encode_fields!(BusinessEvent { id, kind, order, version, basket, lineage });

/// The path that led to an event, like a tracing header. The bus reads it to end a rule loop.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Lineage {
    /// The consumers that have published an event of this chain, a bit each.
    consumers: u16,
    /// Whether one of those consumers has published twice in the chain.
    pub(crate) repeats: bool,
}

encode_fields!(Lineage { consumers, repeats });

impl Lineage {
    /// The lineage of an event that the consumer with this index publishes.
    pub(crate) fn through(self, consumer: usize) -> Lineage {
        let bit = 1 << consumer;
        Lineage { consumers: self.consumers | bit, repeats: self.repeats || self.consumers & bit != 0 }
    }
}

/// One copy of a business event on the bus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Envelope {
    /// The bus's id. Each PutEvents entry and each replayed event gets a new one.
    pub(crate) id: u32,
    /// The bus's wall clock when it first accepted the event, seconds.
    pub(crate) time_s: u32,
    /// The number of the replay that sent this copy; 0 for an original.
    pub(crate) replay: u32,
    pub(crate) event: BusinessEvent,
}

encode_fields!(Envelope { id, time_s, replay, event });

/// An event on its way to one target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Delivery {
    pub(crate) envelope: Envelope,
    /// An index into the design's targets.
    pub(crate) target: u8,
}

encode_fields!(Delivery { envelope, target });

impl Delivery {
    /// The number of this pair of event and target. Later events have greater numbers.
    pub(crate) fn key(&self) -> u64 {
        u64::from(self.envelope.id) << 8 | u64::from(self.target)
    }
}

/// A message of a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Queued {
    /// The message's number in its queue, in the order of arrival.
    pub(crate) id: u32,
    /// The receive count. With the id it forms the receipt handle.
    pub(crate) receives: u32,
    pub(crate) envelope: Envelope,
}

encode_fields!(Queued { id, receives, envelope });
