//! The call of a test that gives the user's node a command of its own, and waits for the answer.

use super::driver::PATIENCE;
use super::shrinking::Waited;
use super::{Driver, Failure, Tested, reading};
use netsplit_base::NodeId;
use netsplit_contract::program_file::COMMAND;
use netsplit_json::Value;
use netsplit_sim::plan::Action;
use netsplit_toolkit::program_facts;

impl Driver<'_> {
    /// Gives a server a command, follows redirects, and returns the body of the reply that has the `answer`. Both texts are JSON.
    pub fn command(&mut self, server: &str, json: &str) -> Tested<String> {
        if self.playback.run.session().run().program().is_none_or(|program| program.file.is_none()) {
            return Err(Failure::mistake("Only your own node takes commands", "Name it in the option `program` or `file`"));
        }
        let mut node = reading::node(self.playback, server)?;
        let mut asked = Vec::new();
        loop {
            asked.push(node);
            let body = self.give_command(node, json)?;
            let reply = netsplit_json::parse(&body).unwrap_or_default();
            let subject = format!("The command {json} to {}", self.playback.run.session().run().naming().name(node));
            match reply["type"].as_str() {
                Some("command_ok") => return Ok(body),
                Some("redirect") => node = self.redirected(&reply, &asked, &subject)?,
                Some("error") => return Err(Failure::unmet(format!("{subject} was refused."))),
                _ => return Err(Failure::mistake(&format!("{subject} got the reply {body}"), "Answer it with `command_ok`")),
            }
        }
    }

    /// The server that a redirect names. None is asked twice.
    fn redirected(&self, reply: &Value, asked: &[NodeId], subject: &str) -> Tested<NodeId> {
        let name = reply["to"].as_str().unwrap_or_default();
        match self.playback.run.session().run().naming().node(name) {
            Some(node) if asked.contains(&node) => Err(Failure::unmet(format!("{subject} was redirected back to {name}."))),
            Some(node) => Ok(node),
            None => Err(Failure::unmet(format!("{subject} was redirected to `{name}`, which is no node."))),
        }
    }

    /// Returns the body of the first reply.
    fn give_command(&mut self, node: NodeId, json: &str) -> Tested<String> {
        let earlier = self.playback.run.interventions().iter().filter_map(|done| command_number(&done.action));
        let number = earlier.max().unwrap_or(0) + 1;
        self.apply(Action::System { verb: COMMAND.to_owned(), node, args: vec![number], text: json.to_owned() })?;
        let message = format!("No answer within {PATIENCE}: {json}");
        self.wait(move |driver| {
            let reply = driver.await_reply(number)?;
            // With fewer faults, an answer may have another term or index.
            let essence = reply.as_deref().unwrap_or_default().replace(char::is_numeric, "");
            Ok(Waited { result: reply.ok_or_else(|| message.clone()), essence })
        })
    }

    fn await_reply(&mut self, number: u64) -> Tested<Option<String>> {
        let limit_us = self.time_after(PATIENCE.us)?;
        let mut reply = self.reply_to(number);
        while reply.is_none() && self.step_up_to(limit_us) {
            reply = self.reply_to(number);
        }
        if reply.is_none() {
            self.seek(limit_us);
        }
        self.check_properties()?;
        Ok(reply)
    }

    fn reply_to(&self, number: u64) -> Option<String> {
        let bodies = program_facts(self.playback.run.session().run())?.command_replies();
        let is_meant = |body: &&str| netsplit_json::parse(body).is_ok_and(|reply| reply["in_reply_to"] == number);
        bodies.into_iter().find(is_meant).map(str::to_owned)
    }
}

fn command_number(action: &Action) -> Option<u64> {
    match action {
        Action::System { verb, args, .. } if verb == COMMAND => args.first().copied(),
        _ => None,
    }
}
