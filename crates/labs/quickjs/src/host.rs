//! Functions for the harness that JavaScript can't provide.

use rquickjs::{Atom, Ctx, Filter, Function, Object, Result, Value};

use crate::json::{class_of, quick_json};

pub fn functions<'js>(ctx: &Ctx<'js>) -> Result<Object<'js>> {
    let host = Object::new(ctx.clone())?;
    host.set("classOf", Function::new(ctx.clone(), |value: Value<'_>| class_of(&value))?)?;
    host.set("quickJson", Function::new(ctx.clone(), quick_json)?)?;
    host.set("privateFields", Function::new(ctx.clone(), private_fields)?)?;
    Ok(host)
}

/// Copies an object's private fields into a plain object.
fn private_fields(object: Object<'_>) -> Result<Object<'_>> {
    let copy = Object::new(object.ctx().clone())?;
    for field in object.own_props::<Atom<'_>, Value<'_>>(Filter::new().private()) {
        let (name, value) = field?;
        // The marker for private methods has no `#`. Two classes can use the same name.
        let mut name = name.to_string()?;
        if name.starts_with('#') {
            while copy.contains_key(&name)? {
                name.push(' ');
            }
            copy.set(name, value)?;
        }
    }
    Ok(copy)
}
