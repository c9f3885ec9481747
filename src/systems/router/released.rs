//! The deprecated methods of earlier releases.

use netsplit_base::getter;

impl crate::core::message::Record {
    getter!(told -> summary: netsplit_node::RecordSummary);
}
