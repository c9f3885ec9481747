//! Reads a text as JSON, or names the language that it is written in.

use super::Value;
use crate::{Cause, Json, Place, Refusal, read};

const TERRAFORM: &[&str] = &["aws_cloudwatch_event_", "jsonencode(", "resource \"", "module \"", "= <<"];
const CDK: &[&str] =
    &["aws-cdk", "aws_cdk", "awscdk", "Amazon.CDK", "Rule(", "EventPattern(", "eventPattern: {", "event_pattern="];

pub(super) fn read(text: &str) -> Result<Value, Refusal> {
    read::value(text).map(Json::owned).map_err(|refusal| match refusal.place {
        Place::Text { .. } => language(text.trim_start_matches('\u{feff}')).map_or(refusal, |cause| Refusal::new(cause, "")),
        _ => refusal,
    })
}

fn language(text: &str) -> Option<Cause> {
    let lines = || text.lines().filter(|line| !line.trim().is_empty() && !line.trim_start().starts_with('#'));
    let mentions = |signs: &[&str]| lines().any(|line| signs.iter().any(|sign| line.contains(sign)));
    let first = lines().next()?.trim();
    if first.starts_with(['{', '[', '`']) {
        None
    } else if lines().any(|line| ["Resources:", "Rules:", "Arn:", "service:"].iter().any(|key| line.starts_with(key))) {
        Some(Cause::Yaml)
    } else if mentions(TERRAFORM) {
        Some(Cause::Terraform)
    } else if mentions(CDK) {
        Some(Cause::Cdk)
    } else {
        begins_yaml(first).then_some(Cause::Yaml)
    }
}

fn begins_yaml(line: &str) -> bool {
    let is_key = |word: &str| word.ends_with(':') && !word.contains(['{', '/']);
    line.split_whitespace().next().is_some_and(|word| matches!(word, "---" | "-" | "%YAML") || is_key(word))
}
