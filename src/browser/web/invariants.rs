//! Binds the invariants of a test in JavaScript to [`Invariants`]. `npm/invariants.js` is the other side.

use super::engine::call;
use netsplit_base::NodeId;
use netsplit_contract::invariants::Invariants;
use wasm_bindgen::JsValue;

pub(super) struct JsInvariants(pub(super) JsValue);

impl Invariants for JsInvariants {
    fn check(&self, shown: &[(NodeId, &str)]) -> Result<(), (String, String)> {
        let mut servers = Vec::new();
        for (server, json) in shown {
            servers.push(format!(r#"["n{}",{json}]"#, server.0));
        }
        // If the call throws, there is no text, and that must not pass.
        let result = call(&self.0, "check", &format!("[{}]", servers.join(","))).as_string();
        if result.as_deref() == Some("") {
            return Ok(());
        }
        let broken = netsplit_json::parse(&result.unwrap_or_default()).unwrap_or_default();
        let text = |at: usize| broken[at].as_str().unwrap_or("?").to_owned();
        Err((text(0), text(1)))
    }
}
