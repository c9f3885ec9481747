//! Generates docs/scenario.schema.json.

use super::reference::about_setting;
use crate::support::json::sort_keys;
use netsplit_contract::inspect::SystemInfo;
use netsplit_json::{Map, Value, json};
use netsplit_scenario::grammar::{Key, Shape, Written};
use netsplit_scenario::schema::Scenario;
use netsplit_toolkit as toolkit;

pub(super) fn schema() -> Value {
    let mut definitions = Map::new();
    let mut schema = of_shape(&Scenario::SHAPE, &mut definitions);
    schema["$schema"] = json!("http://json-schema.org/draft-07/schema#");
    schema["title"] = json!("Netsplit scenario");
    schema["definitions"] = Value::Object(definitions);
    schema["properties"]["system"]["enum"] = toolkit::systems().iter().map(|info| info.id).collect();
    schema["allOf"] = toolkit::systems().into_iter().map(of_system).collect();
    sort_keys(&mut schema);
    schema
}

fn of_shape(shape: &Shape, definitions: &mut Map) -> Value {
    match *shape {
        Shape::Switch => json!({ "type": "boolean" }),
        Shape::Number(i64::MIN, _) => json!({ "type": "integer" }),
        Shape::Number(min, max) => json!({ "type": "integer", "minimum": min, "maximum": max }),
        Shape::Seed => json!({ "type": ["integer", "string"], "minimum": 0, "pattern": "^[0-9]+$" }),
        Shape::Setting => json!({ "type": ["integer", "boolean", "string"] }),
        Shape::Text(_) => json!({ "type": "string" }),
        Shape::Quantity(_) => json!({ "type": "string", "examples": [shape.example().trim_matches('"')] }),
        Shape::List(inner) => json!({ "type": "array", "items": of_shape(inner, definitions) }),
        Shape::OneOrList(inner) => json!({ "anyOf": [of_shape(inner, definitions), of_shape(&Shape::List(inner), definitions)] }),
        Shape::Two(inner) => json!({ "type": "array", "items": of_shape(inner, definitions), "minItems": 2, "maxItems": 2 }),
        Shape::Map(_, inner) => json!({ "type": "object", "additionalProperties": of_shape(inner, definitions) }),
        Shape::Design => json!({ "type": "object" }),
        Shape::Table(keys) => of_table(keys, |key| key.required, definitions),
        Shape::TextOrTable(keys) => json!({ "anyOf": [{ "type": "string" }, of_shape(&Shape::Table(keys), definitions)] }),
        Shape::OneOf(what, keys) => {
            let choice = |key: &Key| match key.shape {
                Shape::Nothing => json!({ "const": key.name, "description": key.about }),
                _ => of_table(std::slice::from_ref(key), |_| true, definitions),
            };
            let (name, choices) = (what.replace(' ', "-"), keys.iter().map(choice).collect::<Value>());
            definitions.insert(name.clone(), json!({ "oneOf": choices }));
            json!({ "$ref": format!("#/definitions/{name}") })
        }
        _ => panic!("no schema for {shape:?}"),
    }
}

fn of_table(keys: &[Key], required: fn(&&Key) -> bool, definitions: &mut Map) -> Value {
    let mut table = closed(keys.iter().map(|key| {
        let mut property = of_shape(key.shape, definitions);
        property["description"] = json!(key.about);
        (key.name, property)
    }));
    table["required"] = keys.iter().filter(required).map(|key| key.name).collect();
    table
}

fn of_system(info: &SystemInfo) -> Value {
    let mut settings = closed(info.settings.iter().map(|it| {
        (
            it.name,
            json!({ "minimum": it.min, "maximum": it.max, "default": it.default, "description": about_setting(info, it.name) }),
        )
    }));
    if !toolkit::runs_programs(info.id) {
        for name in ["closed_loop", "playground"] {
            settings["properties"][name] = json!({ "minimum": 0, "maximum": 1, "default": 0 });
        }
    }
    let choices = closed(info.choices.iter().map(|(name, words)| (*name, json!({ "enum": words }))));
    let mutants: Value = info.mutants.iter().map(|mutant| mutant.id).collect();
    json!({
        "if": { "properties": { "system": { "const": info.id } }, "required": ["system"] },
        "then": { "properties": {
            "view": { "enum": info.views },
            "plan": { "properties": { "settings": settings, "choices": choices, "mutants": { "items": { "enum": mutants } } } },
        } },
    })
}

fn closed<'a>(properties: impl Iterator<Item = (&'a str, Value)>) -> Value {
    json!({ "type": "object", "properties": Map::from_iter(properties.map(|(key, schema)| (key.to_owned(), schema))), "additionalProperties": false })
}
