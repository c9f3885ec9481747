//! The built-in scenarios, lessons and challenges.

mod challenges;
mod lesson_files;
mod presenting;
mod random_reader;
mod scenarios;
