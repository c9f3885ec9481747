//! The built-in scenarios, lessons and challenges.

mod challenges;
mod lesson_files;
mod random_reader;
mod scenarios;
