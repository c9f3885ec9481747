//! `--select`: the node or named event that a reader would click.

use netsplit_base::NodeId;
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::playback::Playback;
use netsplit_scenario::Diagnostic;
use netsplit_scenario::diagnostic::did_you_mean;

/// The id of the shape with this name. An event `a` goes before a process `A`.
pub(super) fn shape_id(playback: &Playback, view: &str, name: &str) -> Result<String, Diagnostic> {
    let mut names = Vec::new();
    if let Some(scene) = playback.scene(view, &ViewOptions::sized(960.0, 600.0)) {
        let items = scene.shapes.iter().filter_map(|shape| shape.id.as_deref()?.strip_prefix("item:"));
        names.extend(items.map(str::to_owned));
    }
    if names.iter().any(|known| known == name) {
        return Ok(format!("item:{name}"));
    }
    let run = playback.run().session().run();
    if let Some(node) = run.naming().node(name) {
        return Ok(format!("node:{}", node.0));
    }
    names.extend((0..run.cluster().nodes() as u16).map(|node| run.naming().name(NodeId(node))));
    let hint = did_you_mean(name, names.iter().map(String::as_str));
    Err(Diagnostic::at("--select", format!("the picture has no node or event `{name}`"), hint))
}
