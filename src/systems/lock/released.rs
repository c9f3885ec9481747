//! The deprecated methods of earlier releases.

use crate::core as lock;
use netsplit_base::getter;

impl lock::client::Client {
    getter!(deeds -> observations: &[lock::session::SessionEvent]);
}

impl lock::consensus::contender::Contender {
    getter!(deeds -> observations: &[lock::session::SessionEvent]);
}

impl lock::consensus::replica::Replica {
    getter!(deed -> observation: lock::consensus::replica::LeaderEvent);
}

impl lock::node::LockNode {
    getter!(deed -> observation: Option<&lock::node::NodeEvent>);
}

impl lock::resource::Resource {
    getter!(deeds -> observations: &[lock::resource::WriteEvent]);
}
