//! `#[derive(LabelText)]`.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{Data, DeriveInput, Member};

use crate::{is_inner, kebab, variants};

pub fn derive(input: &DeriveInput) -> syn::Result<TokenStream> {
    let (mut print, mut parse, mut parse_inner, mut forms) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for variant in variants(input)? {
        let name = &variant.ident;
        let path = if matches!(input.data, Data::Struct(_)) { quote!(Self) } else { quote!(Self::#name) };
        if is_inner(&variant, "label_text") {
            print.push(quote!(#path(inner) => ::core::fmt::Display::fmt(inner, f)));
            parse_inner.push(quote!(if let Ok(inner) = text.parse() { return Ok(#path(inner)); }));
            continue;
        }
        let word = kebab(name);
        let members: Vec<Member> = variant.fields.members().collect();
        let values: Vec<_> = (0..members.len()).map(|index| format_ident!("value{index}")).collect();
        let format = format!("{word}{}", " {}".repeat(members.len()));
        let named = members.iter().map(|member| match member {
            Member::Named(name) => format!(" {name}"),
            Member::Unnamed(_) => " …".to_owned(),
        });
        forms.push(format!("{word}{}", named.collect::<String>()));
        print.push(quote!(#path { #(#members: #values),* } => write!(f, #format, #(#values),*)));
        parse.push(quote! {
            [#word, #(#values),*] => Ok(#path { #(#members: ::quorum_kernel::Argument::read(#values).ok_or(wrong)?),* })
        });
    }
    let name = &input.ident;
    Ok(quote! {
        impl ::core::fmt::Display for #name {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                match self { #(#print),* }
            }
        }

        impl ::core::str::FromStr for #name {
            type Err = ::quorum_kernel::ParseLabelTextError;

            fn from_str(text: &str) -> Result<Self, Self::Err> {
                let wrong = ::quorum_kernel::ParseLabelTextError(&[#(#forms),*]);
                #(#parse_inner)*
                match *text.split_whitespace().collect::<Vec<_>>() {
                    #(#parse,)*
                    _ => Err(wrong),
                }
            }
        }

        impl ::quorum_kernel::Argument for #name {
            fn read(text: &str) -> Option<Self> {
                text.parse().ok()
            }
        }

        impl ::serde::Serialize for #name {
            fn serialize<S: ::serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        }

        impl ::quorum_kernel::ToArg for #name {
            fn to_arg(&self) -> ::quorum_kernel::Arg {
                ::quorum_kernel::Arg::Data(self.to_string())
            }
        }
    })
}
