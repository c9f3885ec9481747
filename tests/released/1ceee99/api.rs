//! A program that names everything that 1ceee99 added for other crates. It is there if this compiles.

#![allow(deprecated, unused_imports)]

mod lab_playback {
    use netsplit::lab::playback::{
        ActiveFault, FaultBoard, FaultSlider, FaultSwitch, FaultSwitchRow, LessonForm, MadeLesson, MadeStep, OutageRow,
        PlaygroundRow, Press, QuickAction, SampleRow, ServiceRow, ServiceState, SetupControlRow, SliderStop, WalkthroughRow,
    };
}
mod scenario_library {
    use netsplit::scenario::library::playgrounds;
}
mod systems_clock_core_notes {
    use netsplit::systems::clock::core::notes::{CLIENT_QUEUE_FULL, DEFERS, HAS_SHARE};
}
mod systems_lock_core_notes {
    use netsplit::systems::lock::core::notes::{CANCELS_JOB, HAS_TOO_MANY, ONLY_SHARES, WORKS_ON};
}
mod systems_lock_journal_leases {
    use netsplit::systems::lock::journal::leases::{Belief, Leases, Lost, Write};
}
mod systems_router_core_notes {
    use netsplit::systems::router::core::notes::{AVOID, CHANGE_UNKNOWN, PAYMENT_HAS_NO_ADDRESS};
}
mod systems_router_journal_seconds {
    use netsplit::systems::router::journal::seconds::{PlaceSecond, Rate, Seconds, Trouble};
}
mod systems_rpc_journal_latency {
    use netsplit::systems::rpc::journal::latency::{CLASSES, class_us};
}
mod systems_store_journal_reads {
    use netsplit::systems::store::journal::reads::Reads;
}
mod view_rows {
    use netsplit::view::rows::{GroupRow, PlaygroundEntry};
}
