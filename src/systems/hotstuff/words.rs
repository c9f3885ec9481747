//! The English sentences about HotStuff. `build.rs` adds them to the catalog; `words/common.rs` says how they are written.

/// Keys and templates.
pub(crate) static TEXTS: &[(&str, &str)] = &[
    // In the catalog and in forms
    ("system.hotstuff", "HotStuff"),
    ("hotstuff.asked", "All replicas"),
    ("hotstuff.unanswered", "After a timeout the client sends the request to all replicas."),
    ("hotstuff.epoch.name", "view"),
    ("hotstuff.epoch", "view {n}"),
    // Help
    (
        "glossary.hotstuff.block",
        "Block: A leader's proposal for one view. It holds at most one request, and the certificate of its parent block.",
    ),
    ("glossary.hotstuff.certificate", "Certificate: The signed votes of a quorum for one block. The literature calls it a QC."),
    (
        "glossary.hotstuff.lock",
        "Lock: The parent of the newest certified block that a replica knows. It votes against that block only for a newer certificate.",
    ),
    (
        "glossary.hotstuff.commit",
        "Commit: A block is final once it and the blocks of the next two views form a chain, and all three have certificates.",
    ),
    (
        "glossary.hotstuff.pacemaker",
        "Pacemaker: The part that replaces a leader. A quorum of signed timeouts opens the first view of the next one.",
    ),
    ("glossary.hotstuff.traitor", "Traitor: A replica that may send anything, or nothing. The literature calls it Byzantine."),
    (
        "glossary.hotstuff.label",
        "A, B, A2: Names of requests. A is the first request of client 1, B the first of client 2, and A2 the second of client 1.",
    ),
    // Roles, fields and lies
    ("hotstuff.role.leader", "leader"),
    ("hotstuff.role.follower", "follower"),
    ("hotstuff.role.timed-out", "waiting replica"),
    ("hotstuff.field.leader", "leader of its view"),
    ("hotstuff.field.last-voted", "last voted in view"),
    ("hotstuff.field.certified", "highest certificate, view"),
    ("hotstuff.field.locked", "locked on view"),
    ("hotstuff.field.committed-view", "committed up to view"),
    ("lie.old-certificate.name", "An old certificate"),
    (
        "lie.old-certificate.about",
        "As a new leader after a timeout, the traitor builds on its last committed block and leaves out all later ones.",
    ),
    ("lie.old-certificate.behavior", "Propose on an old certificate"),
    // Blocks and votes
    ("hotstuff.proposes", "{me} proposes block {view} with request {request}, on top of block {parent}."),
    ("hotstuff.proposes-empty", "{me} proposes the empty block {view} on top of block {parent}, to finish the earlier ones."),
    ("hotstuff.votes", "{me} votes for block {view}. The vote goes to {leader}, which leads the next view."),
    ("hotstuff.has-voted", "{me} does not vote for block {view}: it has voted in that view already."),
    ("hotstuff.has-timed-out", "{me} does not vote for block {view}: it has given up on this leader."),
    ("hotstuff.other-view", "{me} does not vote for block {view}: it is in view {own}."),
    (
        "hotstuff.keeps-lock",
        "{me} refuses block {view}: it is locked on block {lock}, and the proposal has no newer certificate.",
    ),
    (
        "hotstuff.ignores-old",
        "{me} ignores block {view}: it has committed block {committed}, and considers only blocks on top of that one.",
    ),
    ("hotstuff.counts-vote", "{me} counts {from}'s vote for block {view}: {count} of {needed}."),
    ("hotstuff.certifies", "{me} has a certificate for block {view}, from the votes of {voters}."),
    ("hotstuff.locks", "{me} locks on block {view}, because its child, block {child}, has a certificate."),
    ("hotstuff.executes", "{me} commits block {view} and executes {request}."),
    ("hotstuff.commits-empty", "{me} commits block {view}, which holds no new request."),
    ("hotstuff.fetches", "{me} lacks block {view} and asks {from} for it and its ancestors."),
    // The pacemaker
    ("hotstuff.times-out", "{me} has waited {after} in vain and asks for view {view}, which {leader} leads."),
    ("hotstuff.joins", "{me} joins {others} and asks for view {view}."),
    ("hotstuff.repeats-timeout", "{me} asks for view {view} again."),
    ("hotstuff.leads", "{me} is the leader from view {view} onward."),
    ("hotstuff.follows", "{me} is in view {view}, which {leader} leads."),
    // Routine events
    ("hotstuff.called.Proposal", "the proposal"),
    ("hotstuff.called.Vote", "the vote"),
    ("hotstuff.called.Timeout", "the timeout"),
    ("hotstuff.called.Status", "the request for newer certificates"),
    ("hotstuff.called.CatchUp", "the message with newer certificates"),
    ("hotstuff.called.Fetch", "the request for blocks"),
    ("hotstuff.called.Blocks", "the message with missing blocks"),
    ("hotstuff.hears.Proposal", "{me} receives block {n} from {peer}."),
    ("hotstuff.hears.Vote", "{me} receives {peer}'s vote for block {n}, and makes no use of it."),
    ("hotstuff.hears.Timeout", "{me} hears that {peer} asks for view {n}."),
    ("hotstuff.hears.Status", "{me} hears that {peer} has restarted in view {n}."),
    ("hotstuff.hears.CatchUp", "{me} receives the certificates with which {peer} has reached view {n}."),
    ("hotstuff.hears.Fetch", "{me} is asked by {peer} for block {n} and its ancestors."),
    ("hotstuff.hears.Blocks", "{me} receives {n} {n|block|blocks} from {peer}."),
    ("hotstuff.keeps.block", "{me} has saved block {n}."),
    ("hotstuff.keeps.certificate", "{me} has saved a certificate for view {n}."),
    ("hotstuff.keeps.vote", "{me} has saved that it votes in view {n}."),
    ("hotstuff.keeps.timeout", "{me} has saved that it asks for view {n}."),
    // Broken rules
    ("hotstuff.mutant.short_quorum.name", "One vote too few"),
    ("hotstuff.mutant.short_quorum", "A certificate needs one vote less than a quorum, so two of four."),
    ("hotstuff.mutant.votes_twice.name", "Votes twice"),
    ("hotstuff.mutant.votes_twice", "A replica votes for every block of its view, not only for the first."),
    ("hotstuff.mutant.ignores_lock.name", "Lock ignored"),
    (
        "hotstuff.mutant.ignores_lock",
        "A replica votes for a block even if it conflicts with the block on which the replica is locked.",
    ),
    ("hotstuff.mutant.any_three_blocks.name", "Gaps between views allowed"),
    (
        "hotstuff.mutant.any_three_blocks",
        "Any chain of three certified blocks commits the first, even if their views are not consecutive.",
    ),
    ("hotstuff.mutant.two_blocks.name", "Commit after two blocks"),
    ("hotstuff.mutant.two_blocks", "Two certified blocks commit the first, before any quorum is locked on it."),
    ("hotstuff.mutant.rotates_every_view.name", "A new leader in every view"),
    (
        "hotstuff.mutant.rotates_every_view",
        "The replicas take turns from view to view. With one of four down, no four working leaders follow each other.",
    ),
    // Settings
    ("hotstuff.setting.views_per_leader", "Views per leader"),
    ("hotstuff.setting.views_per_leader.about", "A replica leads this many views in a row. A timeout skips the rest of them."),
    ("hotstuff.setting.tolerated", "Faulty replicas to tolerate (f)"),
    (
        "hotstuff.setting.tolerated.about",
        "Quorums are sized for this many traitors. 0 means as many as possible: fewer than a third of the replicas.",
    ),
    ("hotstuff.setting.view_timeout_us", "View timeout"),
    (
        "hotstuff.setting.view_timeout_us.about",
        "A replica that sees no progress for this long asks for the next leader. The time doubles with each failure.",
    ),
    ("hotstuff.setting.resend_us", "Resend interval"),
    (
        "hotstuff.setting.resend_us.about",
        "A replica that is stuck contacts its peers again after this time, because messages may have been lost.",
    ),
    ("hotstuff.setting.propose_delay_us", "Delay before a proposal"),
    (
        "hotstuff.setting.propose_delay_us.about",
        "An idle leader holds a new request for this long, so that further requests can arrive.",
    ),
    ("hotstuff.setting.client_retry_us", "Client timeout"),
    (
        "hotstuff.setting.client_retry_us.about",
        "A client with too few replies sends its request again after this time, to all replicas.",
    ),
    ("hotstuff.setting.client_deadline_us", "Client deadline"),
    (
        "hotstuff.setting.client_deadline_us.about",
        "A client gives up this long after it first sent a request. The outcome is then unknown.",
    ),
];
