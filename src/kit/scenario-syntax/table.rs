//! Values by name, as a sorted list. It needs a fraction of the code of a `BTreeMap`, which the page's modules would download.

use litemap::LiteMap;
use serde::{Deserialize, Serialize, Serializer};
use std::ops::{Deref, DerefMut};

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(transparent)]
pub struct Table<T>(LiteMap<String, T>);

impl<T> Table<T> {
    pub fn new() -> Table<T> {
        Table(LiteMap::new())
    }
}

impl<T> Deref for Table<T> {
    type Target = LiteMap<String, T>;

    fn deref(&self) -> &LiteMap<String, T> {
        &self.0
    }
}

impl<T> DerefMut for Table<T> {
    fn deref_mut(&mut self) -> &mut LiteMap<String, T> {
        &mut self.0
    }
}

/// An empty `LiteMap` would be written as a list.
impl<T: Serialize> Serialize for Table<T> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_map(self.0.iter())
    }
}

impl<T> FromIterator<(String, T)> for Table<T> {
    fn from_iter<I: IntoIterator<Item = (String, T)>>(entries: I) -> Table<T> {
        let mut table = Table::new();
        table.extend(entries);
        table
    }
}

impl<T> Extend<(String, T)> for Table<T> {
    fn extend<I: IntoIterator<Item = (String, T)>>(&mut self, entries: I) {
        for (name, value) in entries {
            self.0.insert(name, value);
        }
    }
}

impl<T> IntoIterator for Table<T> {
    type Item = (String, T);
    type IntoIter = std::vec::IntoIter<(String, T)>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_tuple_vec().into_iter()
    }
}
