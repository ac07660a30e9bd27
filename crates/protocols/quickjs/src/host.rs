//! Functions for the harness that JavaScript can't provide.

use rquickjs::{Atom, Ctx, Filter, Function, Object, Result, Value, qjs};

pub fn functions<'js>(ctx: &Ctx<'js>) -> Result<Object<'js>> {
    let host = Object::new(ctx.clone())?;
    host.set("classOf", Function::new(ctx.clone(), |value: Value<'_>| class_of(&value))?)?;
    host.set("quickJson", Function::new(ctx.clone(), crate::json::quick_json)?)?;
    host.set("privateFields", Function::new(ctx.clone(), private_fields)?)?;
    Ok(host)
}

/// The number of an object's built-in class, which code can't fake.
pub fn class_of(value: &Value<'_>) -> u32 {
    // SAFETY: the value is alive, and QuickJS only reads it.
    unsafe { qjs::JS_GetClassID(value.as_raw()) }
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
