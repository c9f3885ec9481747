//! An event as JSON, the form in which patterns see it.

use super::design::Design;
use super::event::Envelope;
use netsplit_base::key_names;
use netsplit_event_patterns::Json;
use std::borrow::Cow;

/// A short item is packed into its number, and a long one is hashed.
fn item_name(item: u64) -> String {
    let long = u32::try_from(item).ok().and_then(key_names::name_of);
    long.unwrap_or_else(|| String::from_utf8_lossy(&item.to_be_bytes()).trim_end_matches('\0').to_owned())
}

impl Design {
    /// The whole envelope. The order's sample, or else the first declared event of this type, adds fields or replaces the order's own.
    pub(crate) fn json(&self, envelope: &Envelope) -> Json<'_> {
        let (event, basket) = (&envelope.event, &envelope.event.basket);
        let sample = basket.sample.and_then(|index| self.declared.get(usize::from(index)));
        let declared = sample.into_iter().chain(&self.declared).find(|declared| declared.kind == event.kind);
        let (source, own_detail) = declared.map_or((None, &[][..]), |declared| (declared.source.as_ref(), &declared.detail[..]));
        let text = |text| Json::String(Cow::Borrowed(text));
        let mut detail = vec![
            ("order".into(), Json::Number(event.order.into())),
            ("version".into(), Json::Number(event.version.into())),
            ("item".into(), Json::String(item_name(basket.item).into())),
            ("total".into(), Json::Number(basket.total.into())),
            ("ship".into(), Json::Bool(basket.ship)),
        ];
        detail.extend(basket.poison.then(|| ("coupon".into(), Json::Null)));
        detail.retain(|(key, _): &(Cow<'_, str>, _)| own_detail.iter().all(|(declared, _)| declared != key));
        detail.extend(own_detail.iter().cloned());
        let mut fields = vec![
            ("version".into(), text("0")),
            ("id".into(), Json::String(envelope.id.to_string().into())),
            ("detail-type".into(), text(&self.kinds[usize::from(event.kind.0)])),
            ("source".into(), text(source.unwrap_or(&self.sources[event.id.source.index()]))),
            ("account".into(), text("000000000000")),
            ("time".into(), Json::String(time_stamp(envelope.time_s).into())),
            ("region".into(), text(declared.and_then(|declared| declared.region.as_deref()).unwrap_or("us-east-1"))),
            ("resources".into(), Json::Array(Vec::new())),
            ("detail".into(), Json::Object(detail)),
        ];
        fields.extend(
            (envelope.replay > 0).then(|| ("replay-name".into(), Json::String(format!("replay-{}", envelope.replay).into()))),
        );
        Json::Object(fields)
    }
}

/// A time in RFC 3339. A run starts on the first of January 2026, and the date stays at the end of that month.
fn time_stamp(time_s: u32) -> String {
    let day = (time_s / 86_400 + 1).min(31);
    let mut stamp = String::with_capacity(20);
    stamp.push_str("2026-01-");
    for (part, after) in [(day, 'T'), (time_s / 3_600 % 24, ':'), (time_s / 60 % 60, ':'), (time_s % 60, 'Z')] {
        stamp.extend([char::from(b'0' + (part / 10) as u8), char::from(b'0' + (part % 10) as u8), after]);
    }
    stamp
}
