//! Fits a plan to the compiled program that its servers are to run.

use super::diagnostic::Diagnostic;
use netsplit_contract::program::design_of;
use netsplit_contract::program_file::{FILE, ProgramFile, name_in};
use netsplit_json::Value;
use netsplit_sim::plan::{Cluster, Plan};
use netsplit_sim::resize::resized;
use netsplit_toolkit::{entry, open, playground_of};

/// The version of the inputs and answers that this lab speaks.
const VERSION: u64 = 1;

/// The plan with this file on its servers. It gets the checks that the file asks for. The playground that has no file yet
/// also takes the file's workload, services and number of servers. This runs the file's code.
pub fn with_file(plan: &Plan, name: &str, file: &dyn ProgramFile) -> Result<Plan, Diagnostic> {
    let Some(file_design) = entry(&plan.system).and_then(|entry| entry.file_design) else {
        return Err(Diagnostic::at(FILE, format!("the servers of {} run no program", plan.system), "open `own/play`"));
    };
    let description = describe(file)?;
    let mut design = design_of(plan).unwrap_or_default();
    if let Some(table) = design.as_object_mut() {
        table.shift_remove("code");
    }
    design[FILE] = name.into();
    (file_design.add_checks)(&mut design, &description);
    if name_in(plan).as_deref() != Some("") {
        let planned = design["workload"].as_str().unwrap_or(file_design.default_workload);
        check_workload(&plan.system, planned, &description)?;
        return Ok(Plan { design: Some(design.to_string()), ..plan.clone() });
    }
    design["workload"] = description["workload"].clone();
    let services = description["services"].as_array().map_or(0, Vec::len);
    if services > 0 {
        design["services"] = description["services"].clone();
    }
    let servers = description["servers"].as_u64().unwrap_or(plan.cluster.servers.into());
    let servers = servers.saturating_add(services as u64).min(u16::MAX.into()) as u16;
    let mut plan = resized(&Plan { design: Some(design.to_string()), ..plan.clone() }, Cluster { servers, ..plan.cluster });
    if let Some(setup) = playground_of(&plan.system).setup {
        (setup.adjust)(&mut plan);
    }
    if file.is_diskless() {
        (file_design.set_maelstroms_times)(&mut plan);
    }
    check_playground(&plan, &description)?;
    Ok(plan)
}

fn describe(file: &dyn ProgramFile) -> Result<Value, Diagnostic> {
    let description = netsplit_json::parse(&file.start().answer(r#"{"describe":true}"#)).unwrap_or_default();
    if description["version"].as_u64() == Some(VERSION) && (description["workload"].as_str().is_some() || file.speaks_maelstrom())
    {
        return Ok(description);
    }
    let error = &description["error"];
    let message = match error["message"].as_str().or(error["kind"].as_str()) {
        Some(why) => format!("the program halted while it described itself: {why}"),
        None => format!("the program does not answer `describe` with version {VERSION} and a workload"),
    };
    Err(Diagnostic::at(FILE, message, "build it with `netsplit_program::export!`"))
}

/// Blames the file for a workload or a size that the system refuses.
fn check_playground(plan: &Plan, description: &Value) -> Result<(), Diagnostic> {
    match open(plan) {
        Err(error) if error.place == "design.workload" => Err(wrong_key(description, "workload", error.hint)),
        Err(error) if error.place.starts_with("design.services") => Err(wrong_key(description, "services", error.hint)),
        Err(error) if error.place == "cluster.servers" => Err(wrong_key(description, "servers", error.hint)),
        _ => Ok(()),
    }
}

fn wrong_key(description: &Value, key: &str, hint: String) -> Diagnostic {
    Diagnostic::at(
        FILE,
        format!("the program answers `describe` with `\"{key}\": {}`, which is not valid", description[key]),
        hint,
    )
}

/// A node for Maelstrom may name no workload, and then takes that of the run.
fn check_workload(system: &str, planned: &str, description: &Value) -> Result<(), Diagnostic> {
    let answered = description["workload"].as_str().unwrap_or(planned);
    if planned == answered {
        return Ok(());
    }
    let message = format!("the program answers the workload `{answered}`, but this run has `{planned}`");
    Err(Diagnostic::at(FILE, message, format!("open `{system}/play`, which takes the program's workload")))
}
