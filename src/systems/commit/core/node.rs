//! A node in any role, and what all servers do about their disks.

use super::client::Client;
use super::config::{COORDINATOR, Config};
use super::coordinator::Coordinator;
use super::message::{Message, Record, Request, Timer};
use super::notes::{self, note};
use super::participant::Participant;
use netsplit_base::{LocalTime, NodeId, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary, Slot};

#[derive(Clone, Debug)]
pub(crate) enum Role {
    Coordinator(Coordinator),
    Participant(Participant),
    Client(Client),
    /// A server whose log is missing or damaged. Any answer could contradict a record that it has lost, so it gives none.
    LogLost,
}

encode_fields!(enum Role { 0 => Coordinator(coordinator), 1 => Participant(participant), 2 => Client(client), 3 => LogLost });

/// The core of every node.
#[derive(Clone, Debug)]
pub struct Node(pub(crate) Role);

encode_fields!(Node(role));

impl Node {
    pub fn new(id: NodeId, config: Config) -> Node {
        Node(match id {
            COORDINATOR => Role::Coordinator(Coordinator::new(config)),
            _ if id.0 <= config.participants => Role::Participant(Participant::new(id, config)),
            _ => Role::Client(Client::new(config)),
        })
    }
}

impl Core for Node {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    type Response = ();

    fn handle(&mut self, _: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        // A torn record was never acted on, so it does not count as damage.
        let is_whole =
            |disk: &[Slot<Record>]| disk.first() == Some(&Slot::Intact(Record::Installed)) && !disk.contains(&Slot::Corrupt);
        let log = |disk: Vec<Slot<Record>>| disk.into_iter().filter_map(Slot::intact);
        match (&mut self.0, input) {
            (Role::Client(client), input) => client.handle(input, out),
            (_, Input::WriteFailed(_)) => out.exit(note(&notes::DISK_FULL, [])),
            (_, Input::Started { disk }) if !is_whole(&disk) => {
                out.note(note(&notes::LOG_LOST, []));
                self.0 = Role::LogLost;
            }
            (Role::Coordinator(coordinator), Input::Started { disk }) => coordinator.recover(log(disk), out),
            (Role::Participant(participant), Input::Started { disk }) => participant.recover(log(disk), out),
            (Role::Coordinator(coordinator), input) => coordinator.handle(input, out),
            (Role::Participant(participant), input) => participant.handle(input, out),
            (Role::LogLost, _) => {}
        }
    }

    fn told(record: &Record) -> RecordSummary {
        record.summary()
    }
}
