//! `#[derive(Display)]`.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{Attribute, Data, DeriveInput, Fields, Member, Variant};

use crate::{kebab, variants};

pub fn derive(input: &DeriveInput) -> syn::Result<TokenStream> {
    let body = match (&input.data, format_of(&input.attrs)?) {
        (Data::Enum(_), Some(format)) => quote!(write!(formatter, #format)),
        (data, _) => {
            let variants = variants(input)?;
            let arms = variants.iter().map(|variant| arm(data, variant)).collect::<syn::Result<Vec<_>>>()?;
            quote!(match self { #(#arms,)* })
        }
    };
    let (name, (generics, arguments, bounds)) = (&input.ident, input.generics.split_for_impl());
    Ok(quote! {
        #[automatically_derived]
        impl #generics ::core::fmt::Display for #name #arguments #bounds {
            #[allow(unused_variables, reason = "a format can leave out fields")]
            fn fmt(&self, formatter: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                #body
            }
        }
    })
}

fn arm(data: &Data, variant: &Variant) -> syn::Result<TokenStream> {
    let name = &variant.ident;
    let path = if matches!(data, Data::Struct(_)) { quote!(Self) } else { quote!(Self::#name) };
    let field = |member| match member {
        Member::Named(name) => name,
        Member::Unnamed(index) => format_ident!("_{}", index.index),
    };
    let fields = Vec::from_iter(variant.fields.members().map(field));
    let pattern = match variant.fields {
        Fields::Unnamed(_) => quote!(#path(#(#fields),*)),
        _ => quote!(#path { #(#fields),* }),
    };
    let print = match (format_of(&variant.attrs)?, &fields[..]) {
        (Some(format), _) => quote!(write!(formatter, #format)),
        (None, []) => {
            let word = kebab(name);
            quote!(formatter.write_str(#word))
        }
        (None, [only]) => quote!(::core::fmt::Display::fmt(#only, formatter)),
        (None, _) => return Err(syn::Error::new_spanned(name, "it has several fields, so add `#[display(\"…\")]`")),
    };
    Ok(quote!(#pattern => #print))
}

/// The arguments of `#[display(…)]`.
fn format_of(attributes: &[Attribute]) -> syn::Result<Option<&TokenStream>> {
    let attribute = attributes.iter().find(|attribute| attribute.path().is_ident("display"));
    attribute.map(|attribute| Ok(&attribute.meta.require_list()?.tokens)).transpose()
}
