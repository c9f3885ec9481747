//! The configurations in a server's log. The latest one is in force, whether or not it is committed (thesis 4.1).

use super::entry::{Entry, Index};
use super::log::Log;
use super::membership::Membership;
use netsplit_base::encode_fields;

/// A configuration with the index of its entry; 0 for a cluster's first configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Configuration {
    pub(crate) index: Index,
    pub(crate) membership: Membership,
}

encode_fields!(Configuration { index, membership });

/// The configuration at the start of a log, and those in its entries.
#[derive(Clone, Debug)]
pub(super) struct Configurations {
    pub(super) latest: Configuration,
    /// The others, oldest first. One of them is in force again if the latest entry is deleted.
    earlier: Vec<Configuration>,
}

encode_fields!(Configurations { latest, earlier });

impl Configurations {
    /// The configurations of a log. `first` is the cluster's first one, which a snapshot replaces.
    pub(super) fn of(first: &Membership, log: &Log) -> Configurations {
        let first = || Configuration { index: 0, membership: first.clone() };
        let latest = log.snapshot().map_or_else(first, |snapshot| snapshot.header.configuration.clone());
        let mut all = Configurations { latest, earlier: Vec::new() };
        (log.first_index()..).zip(log.iter_from(log.first_index())).for_each(|(index, entry)| all.append(index, entry));
        all
    }

    /// Follows an entry that is appended to the log.
    #[inline]
    pub(super) fn append(&mut self, index: Index, entry: &Entry) {
        if let Some(membership) = Membership::in_command(&entry.command) {
            self.earlier.push(std::mem::replace(&mut self.latest, Configuration { index, membership }));
        }
    }

    /// Follows the deletion of the entries from `from` on.
    pub(super) fn truncate_from(&mut self, from: Index) {
        while self.latest.index >= from
            && let Some(earlier) = self.earlier.pop()
        {
            self.latest = earlier;
        }
    }

    /// All configurations, newest first.
    pub(super) fn all(&self) -> impl Iterator<Item = &Configuration> {
        std::iter::once(&self.latest).chain(self.earlier.iter().rev())
    }

    /// The last configuration up to an index.
    pub(super) fn at(&self, index: Index) -> &Configuration {
        self.all().find(|configuration| configuration.index <= index).unwrap_or(&self.latest)
    }

    /// The configuration before the latest one, as long as the latest one is not known to be committed.
    pub(super) fn superseded(&self, commit_index: Index) -> Option<&Membership> {
        self.earlier.last().filter(|_| self.latest.index > commit_index).map(|earlier| &earlier.membership)
    }
}
