//! The deprecated methods of earlier releases.

use crate::core as rpc;
use netsplit_base::getter;

impl rpc::client::Client {
    getter!(deeds -> observations: &[rpc::call::CallEvent]);
}

impl rpc::server::Server {
    getter!(deeds -> observations: &[rpc::server::ServerEvent]);
}
