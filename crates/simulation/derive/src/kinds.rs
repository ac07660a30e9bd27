//! `#[derive(Kinds)]`.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::{
    Attribute, Data, DeriveInput, Ident, LitStr, PathArguments, Token, Type, Variant,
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

fn path(input: &DeriveInput, Variant { ident, .. }: &Variant) -> TokenStream {
    if matches!(input.data, Data::Struct(_)) { quote!(Self) } else { quote!(Self::#ident) }
}

/// The `Kinds` of a variant's content, if it has `#[look(inner)]`.
fn inner(variant: &Variant) -> Option<TokenStream> {
    let content = variant.fields.iter().map(|field| &field.ty);
    is_inner(variant, "look").then(|| quote!(<#(#content)* as ::quorum_kernel::Kinds>))
}

/// The same for constants, which can't name the type's parameters. So the content needs defaults for its own.
fn inner_constant(input: &DeriveInput, variant: &Variant) -> Option<TokenStream> {
    let mut variant = variant.clone();
    for field in variant.fields.iter_mut().filter(|_| !input.generics.params.is_empty()) {
        if let Type::Path(content) = &mut field.ty {
            content.path.segments.iter_mut().for_each(|segment| segment.arguments = PathArguments::None);
        }
    }
    inner(&variant)
}

/// Sorts the variants of a `#[repr(isize)]` enum by their numbers. Other variants stay in the order of the source.
fn in_order<'a>(input: &DeriveInput, variants: &'a [Variant]) -> syn::Result<Vec<&'a Variant>> {
    let is_repr =
        |attr: &Attribute| attr.path().is_ident("repr") && attr.parse_args::<Ident>().is_ok_and(|it| it == "isize");
    if !input.attrs.iter().any(is_repr) {
        return Ok(variants.iter().collect());
    }
    let number = |variant: &Variant| variant.discriminant.as_ref()?.1.to_token_stream().to_string().parse().ok();
    let with_number = |wanted: usize| {
        let why = format!(
            "no variant has the number {wanted}. Stored runs depend on the numbers, so keep them, and give a new variant the next one"
        );
        variants
            .iter()
            .find(|variant| number(variant) == Some(wanted))
            .ok_or_else(|| syn::Error::new_spanned(&input.ident, why))
    };
    (0..variants.len()).map(with_number).collect()
}

/// Returns each variant's list of kinds, and the match arms that find a message's index in the joined lists.
fn kinds(input: &DeriveInput, variants: &[Variant]) -> syn::Result<(Vec<TokenStream>, Vec<TokenStream>)> {
    let (mut kinds, mut kind_of) = (Vec::new(), Vec::new());
    // The index of the next kind is `own_kinds`, plus the number of kinds in the inner enums so far.
    let (mut own_kinds, mut inner_enums) = (0_usize, Vec::new());
    for variant in in_order(input, variants)? {
        let (path, number) = (path(input, variant), quote!(#own_kinds #(+ #inner_enums::KINDS.len())*));
        if let (Some(content), Some(constant)) = (inner(variant), inner_constant(input, variant)) {
            kinds.push(quote!(#constant::KINDS));
            kind_of.push(quote!(#path(inner) => #number + #content::kind(inner)));
            inner_enums.push(content);
        } else {
            let kind = variant.ident.to_string();
            kinds.push(quote!(&[#kind]));
            kind_of.push(quote!(#path { .. } => #number));
            own_kinds += 1;
        }
    }
    Ok((kinds, kind_of))
}

pub fn derive(input: &DeriveInput) -> syn::Result<TokenStream> {
    let variants = variants(input)?;
    let (kinds, kind_of) = kinds(input, &variants)?;
    let (mut looks, mut special_look_of, mut look_of) = (Vec::new(), Vec::new(), Vec::new());
    for variant in variants {
        let name = &variant.ident;
        let path = path(input, &variant);
        if let (Some(content), Some(constant)) = (inner(&variant), inner_constant(input, &variant)) {
            looks.push(quote!(#constant::LOOKS));
            look_of.push(quote!(#path(inner) => #content::look(inner)));
            continue;
        }
        let attrs = variant.attrs.iter().filter(|attr| attr.path().is_ident("look"));
        let mut all = attrs.map(Attribute::parse_args).collect::<syn::Result<Vec<Look>>>()?;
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
    let (parameters, arguments, bounds) = input.generics.split_for_impl();
    Ok(quote! {
        impl #parameters ::quorum_kernel::Kinds for #name #arguments #bounds {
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
