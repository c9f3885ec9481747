//! Violations that no broken rule causes. The scenarios show the others.
