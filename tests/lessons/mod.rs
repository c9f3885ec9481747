//! The built-in scenarios, lessons and challenges.

mod challenges;
mod lesson_files;
mod restless;
mod scenarios;
