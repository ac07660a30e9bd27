//! `#[derive(Kinds)]`.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{
    Data, DeriveInput, Ident, LitStr, Token,
    parse::{Parse, ParseStream},
};

use crate::{is_inner, kebab, variants};

/// `#[look(DiscBar, Refuse, "vote-refused", Message::Vote(vote) if !vote.granted)]`.
struct Look {
    look: TokenStream,
    name: Option<String>,
    /// The pattern that a message has to match, with an optional guard. Empty for the variant's default look.
    pattern: TokenStream,
}

impl Parse for Look {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let glyph: Ident = input.parse()?;
        input.parse::<Token![,]>()?;
        let tone: Ident = input.parse()?;
        let has_more = || Ok::<_, syn::Error>(input.parse::<Option<Token![,]>>()?.is_some());
        let name = if has_more()? { Some(input.parse::<LitStr>()?.value()) } else { None };
        let pattern = if has_more()? { input.parse()? } else { TokenStream::new() };
        let inspect = quote!(::quorum_kernel::inspect);
        let look = quote!(#inspect::Look { glyph: #inspect::Glyph::#glyph, tone: #inspect::Tone::#tone });
        Ok(Self { look, name, pattern })
    }
}

pub fn derive(input: &DeriveInput) -> syn::Result<TokenStream> {
    let (mut kinds, mut kind_of) = (Vec::new(), Vec::new());
    let (mut looks, mut special_look_of, mut look_of) = (Vec::new(), Vec::new(), Vec::new());
    // The index of the next kind is `own_kinds`, plus the number of kinds in the inner enums so far.
    let (mut own_kinds, mut inner) = (0_usize, Vec::new());
    for variant in variants(input)? {
        let name = &variant.ident;
        let path = if matches!(input.data, Data::Struct(_)) { quote!(Self) } else { quote!(Self::#name) };
        let number = quote!(#own_kinds #(+ #inner::KINDS.len())*);
        if is_inner(&variant, "look") {
            let content = variant.fields.iter().map(|field| &field.ty);
            let content = quote!(<#(#content)* as ::quorum_kernel::Kinds>);
            kinds.push(quote!(#content::KINDS));
            kind_of.push(quote!(#path(inner) => #number + #content::kind(inner)));
            looks.push(quote!(#content::LOOKS));
            look_of.push(quote!(#path(inner) => #content::look(inner)));
            inner.push(content);
            continue;
        }
        let kind = name.to_string();
        kinds.push(quote!(&[#kind]));
        kind_of.push(quote!(#path { .. } => #number));
        own_kinds += 1;
        let attrs = variant.attrs.iter().filter(|attr| attr.path().is_ident("look"));
        let mut all = attrs.map(syn::Attribute::parse_args).collect::<syn::Result<Vec<Look>>>()?;
        if all.is_empty() {
            let look = quote!(::quorum_kernel::inspect::Look::PLAIN);
            all.push(Look { look, name: None, pattern: TokenStream::new() });
        }
        for Look { look, name: id, pattern } in all {
            let id = id.unwrap_or_else(|| kebab(name));
            looks.push(quote!(&[(#id, #look)]));
            if pattern.is_empty() {
                look_of.push(quote!(#path { .. } => #look));
            } else {
                special_look_of.push(quote!(#pattern => #look));
            }
        }
    }
    let name = &input.ident;
    Ok(quote! {
        impl ::quorum_kernel::Kinds for #name {
            const KINDS: &'static [&'static str] = {
                const LISTS: &[&[&str]] = &[#(#kinds),*];
                &::quorum_kernel::joined::<_, { ::quorum_kernel::total(LISTS) }>(LISTS)
            };
            const LOOKS: &'static [(&'static str, ::quorum_kernel::inspect::Look)] = {
                const LISTS: &[&[(&str, ::quorum_kernel::inspect::Look)]] = &[#(#looks),*];
                &::quorum_kernel::joined::<_, { ::quorum_kernel::total(LISTS) }>(LISTS)
            };

            fn kind(&self) -> usize {
                match self { #(#kind_of),* }
            }

            fn look(&self) -> ::quorum_kernel::inspect::Look {
                match self { #(#special_look_of,)* #(#look_of),* }
            }
        }
    })
}
