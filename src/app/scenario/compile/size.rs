//! Decides the numbers of servers and clients, which a system may derive from its settings and design.

use super::{CLIENTS_MAX, Compiler, SERVERS_MAX};
use crate::schema as text;
use netsplit_contract::validate::MAX_NODES;
use netsplit_sim::plan::{Cluster, Plan};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::size::servers_for;

impl Compiler<'_> {
    /// The cluster of a plan that has only its settings, design and second run so far. A number of servers that the system calls
    /// for replaces the written one. `None` after an error that leaves the nodes of a design unknown.
    pub(super) fn size(&mut self, written: text::Cluster, bare: &Plan) -> Option<Cluster> {
        let called_for = servers_for(bare);
        if called_for.is_none() && bare.design.is_some() {
            let cluster = Cluster { servers: written.servers.max(1), clients: written.clients };
            if let Some(error) = toolkit::open(&Plan { cluster, ..bare.clone() }).err().filter(|error| error.is_in_design()) {
                self.error(format!("plan.{}", error.place), error.message, error.hint);
            }
            if !self.errors.is_empty() {
                return None;
            }
        }
        let (servers, clients) = (called_for.unwrap_or(written.servers), written.clients);
        if !(1..=SERVERS_MAX).contains(&servers) {
            let hint = format!("set `servers` to a number from 1 to {SERVERS_MAX}");
            self.error("plan.cluster.servers", format!("a cluster cannot have {servers} servers"), hint);
        }
        if clients > CLIENTS_MAX {
            let message = format!("a cluster cannot have {clients} clients");
            self.error("plan.cluster.clients", message, format!("at most {CLIENTS_MAX}"));
        }
        if servers <= SERVERS_MAX && clients <= CLIENTS_MAX && (Cluster { servers, clients }).nodes() > MAX_NODES {
            let message = format!("{servers} servers and {clients} clients are too many in total");
            self.error("plan.cluster", message, format!("at most {MAX_NODES} nodes"));
        }
        Some(Cluster { servers: servers.min(SERVERS_MAX), clients: clients.min(CLIENTS_MAX) })
    }
}
