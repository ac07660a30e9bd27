//! Writes ordinary data as JSON, several times faster than QuickJS does. Most of a handler's time would go into that.

use std::io::Write;

use rquickjs::{Atom, Coerced, Filter, Object, Result, Type, Value, atom::PredefinedAtom, qjs};

/// QuickJS's number for the class of `{}`.
const PLAIN_OBJECT: u32 = 1;
const DEPTH_MAX: usize = 16;
const BYTES_MAX: usize = 64 << 10;

/// The number of an object's built-in class, which code can't fake.
pub fn class_of(value: &Value<'_>) -> u32 {
    // SAFETY: the value is alive, and QuickJS only reads it.
    unsafe { qjs::JS_GetClassID(value.as_raw()) }
}

/// Returns what `JSON.stringify` would, but reads a proxy's target directly. Returns `None` for anything unusual: large or
/// deep data, `toJSON`, and values that JSON can't hold.
pub fn quick_json(value: Value<'_>) -> Result<Option<String>> {
    let mut json = Vec::with_capacity(256);
    Ok(if write(value, 0, &mut json)? { String::from_utf8(json).ok() } else { None })
}

fn write(value: Value<'_>, depth: usize, json: &mut Vec<u8>) -> Result<bool> {
    if let Some(number) = value.as_number().filter(|number| f64::from(*number as i32) == *number) {
        write!(json, "{}", number as i32)?;
    } else if value.is_string() {
        write_string(rquickjs::String::from_value(value)?, json)?;
    } else if value.is_object() {
        return Ok(depth < DEPTH_MAX && write_object(Object::from_value(value)?, depth + 1, json)?);
    } else if matches!(value.type_of(), Type::Bool | Type::Null) || value.as_float().is_some_and(f64::is_finite) {
        json.extend(value.get::<Coerced<String>>()?.as_bytes());
    } else {
        return Ok(false);
    }
    Ok(json.len() <= BYTES_MAX)
}

fn write_object(mut object: Object<'_>, depth: usize, json: &mut Vec<u8>) -> Result<bool> {
    if let Some(proxy) = object.as_proxy() {
        object = proxy.target()?;
    }
    let is_array = object.is_array();
    if !is_array && class_of(&object) != PLAIN_OBJECT || object.contains_key(PredefinedAtom::ToJSON)? {
        return Ok(false);
    }
    json.push(if is_array { b'[' } else { b'{' });
    if is_array {
        for index in 0..object.get::<_, f64>(PredefinedAtom::Length)? as u32 {
            if !write(object.get(index)?, depth, json)? {
                return Ok(false);
            }
            json.push(b',');
        }
    } else {
        for key in object.own_keys::<Atom<'_>>(Filter::new().string().symbol().enum_only()) {
            let key = key?;
            let Some(name) = key.to_value()?.into_string() else { return Ok(false) };
            let value: Value<'_> = object.get(key)?;
            if value.is_undefined() {
                continue;
            }
            write_string(name, json)?;
            json.push(b':');
            if !write(value, depth, json)? {
                return Ok(false);
            }
            json.push(b',');
        }
    }
    json.pop_if(|last| *last == b',');
    json.push(if is_array { b']' } else { b'}' });
    Ok(true)
}

/// Half of a surrogate pair becomes invalid UTF-8, which `quick_json` rejects.
fn write_string(string: rquickjs::String<'_>, json: &mut Vec<u8>) -> Result<()> {
    let text = string.clone().to_cstring()?;
    if text.as_bytes().iter().all(|byte| !matches!(byte, ..b' ' | b'"' | b'\\')) {
        json.push(b'"');
        json.extend_from_slice(text.as_bytes());
        json.push(b'"');
    } else if let Some(quoted) = string.ctx().clone().json_stringify(string)? {
        json.extend_from_slice(quoted.to_cstring()?.as_bytes());
    }
    Ok(())
}
