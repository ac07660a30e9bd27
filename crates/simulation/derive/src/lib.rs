//! Derives for protocols: the kinds and looks of messages, labels that people type, and how values print.

use proc_macro::TokenStream;
use syn::{Data, DeriveInput, Fields, Ident, Variant, parse_macro_input};

mod display;
mod kinds;
mod label_text;

/// Lists the kinds of message, one per variant, and says how each looks on the stage: a shape and a color.
///
/// ```text
/// #[derive(Kinds)]
/// #[repr(isize)]
/// enum Message {
///     #[look(DiamondRing, Ask)]
///     RequestVote(RequestVote) = 0,
///     #[look(DiscCheck, Grant, "vote-granted")]
///     #[look(DiscBar, Refuse, "vote-refused", Message::Vote(vote) if !vote.granted)]
///     Vote(Vote) = 1,
/// }
/// ```
///
/// The legend explains a look in the text `{prefix}-look-{name}`. If the name is left out, it's the variant's:
/// `request-vote`. A look with a pattern is for the messages that match it. `#[look(inner)]` uses the kinds and looks
/// of the variant's content.
///
/// A message's delay and a recording's checksums depend on its kind's number. With `#[repr(isize)]`, that follows from the
/// variant's number and not from its place, so a new kind can go anywhere without changing stored runs.
#[proc_macro_derive(Kinds, attributes(look))]
pub fn kinds(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    kinds::derive(&input).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// Prints and parses labels that people type, such as timers and requests: `Put { key, value }` is `put x 1`.
///
/// `#[label_text(inner)]` prints and parses only the variant's content.
#[proc_macro_derive(LabelText, attributes(label_text))]
pub fn label_text(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    label_text::derive(&input).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// Prints a value with the arguments of `write!`: `#[display("{round}.{proposer}")]`. Unnamed fields are `_0`, `_1` and so on.
///
/// An enum has the attribute on itself, or on its variants. Without one, `ReadIndex` prints as `read-index`, and a struct or a
/// variant with one field prints that field.
#[proc_macro_derive(Display, attributes(display))]
pub fn display(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    display::derive(&input).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// Takes the place of `schemars::JsonSchema` if the kernel's feature `schema` is off.
#[proc_macro_derive(Describe, attributes(schemars))]
pub fn describe(_: TokenStream) -> TokenStream {
    TokenStream::new()
}

/// An enum's variants. A struct counts as an enum with one variant.
fn variants(input: &DeriveInput) -> syn::Result<Vec<Variant>> {
    let DeriveInput { ident, attrs, data, .. } = input;
    match data {
        Data::Enum(data) => Ok(data.variants.iter().cloned().collect()),
        Data::Struct(data) => {
            let (attrs, ident, fields) = (attrs.clone(), ident.clone(), data.fields.clone());
            Ok(vec![Variant { attrs, ident, fields, discriminant: None }])
        }
        Data::Union(_) => Err(syn::Error::new_spanned(ident, "expected an enum or a struct")),
    }
}

/// Whether a variant has `#[name(inner)]`.
fn is_inner(variant: &Variant, name: &str) -> bool {
    let inner = |attr: &syn::Attribute| {
        attr.path().is_ident(name) && attr.parse_args::<Ident>().is_ok_and(|arg| arg == "inner")
    };
    matches!(&variant.fields, Fields::Unnamed(fields) if fields.unnamed.len() == 1) && variant.attrs.iter().any(inner)
}

/// Turns `RequestVote` into `request-vote`.
fn kebab(name: &Ident) -> String {
    let mut text = String::new();
    for letter in name.to_string().chars() {
        if letter.is_uppercase() && !text.is_empty() {
            text.push('-');
        }
        text.extend(letter.to_lowercase());
    }
    text
}
