//! Asks QuickJS for an object's class.

use rquickjs::{Value, qjs};

/// The number of an object's built-in class, which code can't fake.
pub fn class_of(value: &Value<'_>) -> u32 {
    // SAFETY: the value is alive, and QuickJS only reads it.
    unsafe { qjs::JS_GetClassID(value.as_raw()) }
}
