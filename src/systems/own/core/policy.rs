//! The behavior of clients and services, which a design chooses as a whole.

/// The ways in which an exercise differs from a test of a real program.
#[derive(Clone, Copy, Debug)]
pub struct Policy {
    /// A client waits for each reply, and meanwhile passes its turns on.
    pub shares_turns: bool,
    /// A message that is not meant as a reply is no flaw.
    pub ignores_stray_messages: bool,
    /// The plan has all faults, so one round of final reads decides, and no check has to watch for quiet times.
    pub knows_all_faults: bool,
    /// The run is short, and a reader watches it, so expensive checks run all along and not just at its end.
    pub judges_all_along: bool,
    /// A run does not pass without an acknowledged update, or if no `cas` had a result.
    pub demands_updates: bool,
    /// Clients return to old keys, and `seq-kv` is as stale as it may be when that matters most.
    pub provokes_bugs: bool,
    /// An empty final poll is repeated while messages are missing. Only version 1 gives up.
    pub repeats_final_polls: bool,
    /// Faults can strike a service, so it saves a change before it replies.
    pub services_save: bool,
    /// A service also replies to a request without a `msg_id`.
    pub services_always_reply: bool,
    /// The greatest size of a service's data as JSON, bytes.
    pub service_bytes_max: usize,
    /// The servers run a compiled program. They then have a list of records, and clients follow their redirects.
    pub has_file: bool,
    /// That program was written for Maelstrom. Its start names the whole cluster, an echo is a string, and it can forward a request.
    pub speaks_maelstrom: bool,
    /// The generated requests last until an action ends them, and the final reads wait for that.
    pub is_open_ended: bool,
}

impl Policy {
    /// The policy that suits a picture, in which the reader may add faults.
    pub const PAGE: Policy = Policy {
        shares_turns: false,
        ignores_stray_messages: false,
        knows_all_faults: false,
        judges_all_along: true,
        demands_updates: false,
        provokes_bugs: false,
        repeats_final_polls: true,
        services_save: true,
        services_always_reply: false,
        service_bytes_max: 64 << 10,
        has_file: false,
        speaks_maelstrom: false,
        is_open_ended: false,
    };

    /// The policy that programs written for Maelstrom expect.
    pub const MAELSTROM: Policy = Policy {
        shares_turns: true,
        ignores_stray_messages: true,
        knows_all_faults: true,
        judges_all_along: false,
        demands_updates: true,
        provokes_bugs: true,
        repeats_final_polls: true,
        services_save: false,
        services_always_reply: true,
        service_bytes_max: 64 << 20,
        has_file: false,
        speaks_maelstrom: false,
        is_open_ended: false,
    };

    /// This policy with what a compiled node for Maelstrom relies on.
    pub fn for_maelstrom_file(self) -> Policy {
        // A service that saves writes all its data at each change, so it cannot hold as much as Maelstrom's.
        let service_bytes_max = self.service_bytes_max.max(1 << 20);
        Policy { speaks_maelstrom: true, ignores_stray_messages: true, services_always_reply: true, service_bytes_max, ..self }
    }
}
