//! The cast and the verbs' symbols. Everything has one ink outline, flat fills, and a box of 100 by 100.

use quorum_game::{frame::Verb, table::Mood};
use quorum_kernel::NodeId;
use quorum_lanes::{Expression, Figure};
use yew::{Html, classes, html};

const GOLD: &str = "#FFD34E";
const RED: &str = "#E4574B";
const CREAM: &str = "#FFF9EC";

/// Each server's hat and body.
const SERVERS: [(&str, &str); 5] = [
    ("M50 20V12a4 4 0 1 0-.1 0z", "M30 20h40q13 0 13 13v40q0 13-13 13H30q-13 0-13-13V33q0-13 13-13z"),
    ("M25 30a8 8 0 1 0-.1 0zM75 30a8 8 0 1 0-.1 0z", "M17 48q0-32 33-32t33 32v28q0 10-10 10H27q-10 0-10-10z"),
    (
        "M44 22 35 10a3 3 0 1 0-.1 0zM56 22 67 11a3 3 0 1 0-.1 0z",
        "M20 22h60q7 0 7 7l-4 50q-.5 7-7 7H24q-6.5 0-7-7l-4-50q0-7 7-7z",
    ),
    ("M50 18q-2-12 9-11q6 2 1 6z", "M50 17q36 0 36 36q0 33-26 33H40q-26 0-26-33q0-36 36-36z"),
    ("M38 20v-9h24v9z", "M31 20h38l15 14v40l-11 12H27L16 74V34z"),
];

/// Each person's skin, and the color and the shape of their hair.
const PEOPLE: [(&str, &str, &str); 3] = [
    ("#C98A5E", "#4A3440", "M21 47q-3-26 22-29a11 11 0 1 1 14 0q25 3 22 29q-5-14-29-21q-24 7-29 21z"),
    ("#FBD3B0", "#EE8B3A", "M21 44q-6-20 9-25q3-12 17-8q10-8 18 2q19 1 14 31q-5-7-8-17q-19 7-42 0q-2 10-8 17z"),
    ("#9B6B4C", GOLD, "M21 27q3-15 24-17a6 6 0 1 1 10 0q21 2 24 17zh58a4 4 0 0 1 0 8H21a4 4 0 0 1 0-8z"),
];

fn path(shape: &'static str, fill: &'static str) -> Html {
    html! { <path d={shape} {fill} /> }
}

fn drawing(kind: &'static str, view: &'static str, parts: Html) -> Html {
    html! { <svg class={classes!("ink", kind)} viewBox={view} aria-hidden="true">{ parts }</svg> }
}

/// Eyes, brows and a mouth around the point 50, 43.
fn features(expression: Expression) -> Html {
    const EYES: &str = "M40 42v2M60 42v2";
    let (eyes, lines, mouth) = match expression {
        Expression::Calm => (EYES, "M45.5 55q4.5 3.6 9 0", ""),
        Expression::Waiting => (EYES, "M46.5 55q3.5 1.4 7 0", ""),
        Expression::Happy => ("", "M35 45q5-8 10 0M55 45q5-8 10 0", "M42 51h16a8 8 0 0 1-16 0z"),
        Expression::Cross => ("M40 44v2M60 44v2", "M34 33l11 5M66 33l-11 5M44 58q6-5 12 0", ""),
        Expression::Shocked => (EYES, "", "M50 52a4 4.5 0 1 0 .1 0z"),
        Expression::Hurt => ("M40 43v3M60 43v3", "M34 37l11-5M66 37l-11-5", "M43 61q7-11 14 0z"),
        Expression::Down => ("", "M36 39l8 8m0-8l-8 8M56 39l8 8m0-8l-8 8M43 56l3.5-2 3.5 2 3.5-2 3.5 2", ""),
        Expression::Frozen => ("", "M35 43h10M55 43h10M44 55h12", ""),
    };
    html! {
        <>
            <path class="cheeks" d="M31 53h2M67 53h2" /><path class="eyes" d={eyes} /><path class="glint" d={eyes} />{ path(lines, "none") }{ path(mouth, RED) }
            if expression == Expression::Hurt { <path class="tear" d="M67 49q6 9 0 10q-6-1 0-10z" fill="#7CC4FF" /> }
        </>
    }
}

fn head(node: NodeId, expression: Expression, is_leader: bool) -> Html {
    let number = usize::from(node.number()).saturating_sub(1);
    if node.is_client() {
        let (skin, color, hair) = PEOPLE[number % PEOPLE.len()];
        return html! {
            <>
                { path("M21 45a6 6 0 1 0 .1 0zM79 45a6 6 0 1 0 .1 0z", skin) }{ path("M50 19a28.5 29 0 1 0 .1 0z", skin) }{ path(hair, color) }
                <g transform="translate(0 6)">{ features(expression) }</g>
            </>
        };
    }
    let (hat, body) = SERVERS[number % SERVERS.len()];
    html! {
        <>
            <path class="body" d={if is_leader { "" } else { hat }} /><path class="body" d={body} />
            { path("M37 28h26q13 0 13 13v12q0 13-13 13H37q-13 0-13-13V41q0-13 13-13z", CREAM) }{ features(expression) }
            { path("M30 76h22M66 73a3 3 0 1 0 .1 0z", if expression == Expression::Down { "#555" } else { "#B9F27C" }) }
            if is_leader { <path class="crown" d="M31 21 27 1l13 9L50-4l10 14 13-9-4 20z" fill={GOLD} /> }
        </>
    }
}

/// A person or a server from head to toe. Its body has the color of the element around it.
pub fn figure(Figure { node, expression, is_leader }: Figure) -> Html {
    let limbs = match (node.is_client(), expression) {
        (true, Expression::Happy) => "M28 88 12 76M72 88l16-12",
        (true, _) => "",
        (_, Expression::Happy) => "M38 86v9h-7M62 86v9h7M17 58 6 42M83 58l11-16",
        (_, Expression::Shocked) => "M38 86v9h-7M62 86v9h7M17 58 5 50M83 58l12-8",
        (_, Expression::Cross) => "M38 86v9h-7M62 86v9h7M17 56 7 64l9 8M83 56l10 8-9 8",
        _ => "M38 86v9h-7M62 86v9h7M17 56q-9 6-8 17M83 56q9 6 8 17",
    };
    let parts = html! {
        <>
            <g data-expression={format!("{expression:?}")}>
                <path class="limbs" d={limbs} />
                <>if node.is_client() { <path class="body" d="M24 97q0-24 26-24t26 24z" /> }</>
                { head(node, expression, is_leader) }
            </g>
            if expression == Expression::Down { { path("M60 14q-8-2-4-9q3-5 9-2q4-7 11-2q7 0 6 7q0 7-8 6z", "#D9D5CC") } }
            if expression == Expression::Frozen { <path class="ice" d="M19 6h62q13 0 13 13v66q0 13-13 13H19Q6 98 6 85V19Q6 6 19 6zM16 32l16-16M16 44l8-8" /> }
        </>
    };
    drawing(if node.is_client() { "" } else { "robot" }, "0 0 100 100", parts)
}

/// A node's head, small.
pub fn face(node: NodeId) -> Html {
    drawing("small", "10 6 80 80", head(node, Expression::Calm, false))
}

pub fn person(client: NodeId, mood: Mood) -> Html {
    drawing("face", "10 0 80 80", head(client, mood.into(), false))
}

pub fn server(node: NodeId, expression: Expression, is_leader: bool) -> Html {
    figure(Figure { node, expression, is_leader })
}

pub fn gremlin(is_beaten: bool) -> Html {
    let parts = html! {
        <>
            { path("M26 42 2 22q0 28 20 40zM74 42l24-20q0 28-20 40z", "#9B7BEA") }{ path("m32 28 3-21 12 16zM68 28 65 7 53 23z", GOLD) }
            { path("M50 21a34 36 0 1 0 .1 0z", "#B79CFA") }
            if is_beaten {
                { path("m30 44 12 12m0-12L30 56m28-12 12 12m0-12L58 56M36 75q7-8 14 0t14 0", "none") }
            } else {
                { path("m27 42 19 8q-2 11-12 9t-7-17zM73 42l-19 8q2 11 12 9t7-17z", "#FFF") }<path class="eyes" d="M39 53h0M61 53h0" />
                { path("M30 67q20 8 40 0q-4 18-20 18t-20-18z", "#2B2633") }{ path("m35 69 5 10 5-8zM65 69l-5 10-5-8z", "#FFF") }
            }
        </>
    };
    html! { <svg class={classes!("ink", "gremlin", is_beaten.then_some("beaten"))} viewBox="0 0 100 100" aria-hidden="true">{ parts }</svg> }
}

pub fn verb(verb: Verb) -> Html {
    const DISC: &str = "M50 9a41 41 0 1 0 .1 0z";
    let (shape, fill, lines) = match verb {
        Verb::Deliver | Verb::Request => {
            ("M16 22h68q8 0 8 8v42q0 8-8 8H16q-8 0-8-8V30q0-8 8-8z", "#FFF", "m11 27 39 30 39-30")
        }
        Verb::Drop => ("m26 10 24 24 24-24 16 16-24 24 24 24-16 16-24-24-24 24-16-16 24-24-24-24z", RED, ""),
        Verb::Interrupt | Verb::Crash => ("M58 5 20 56h25l-6 39 41-55H54z", GOLD, ""),
        Verb::Restart => (DISC, "#B9F27C", "M50 25v25M35 35a21 21 0 1 0 30 0"),
        Verb::Wipe => ("M24 30h52l-5 60H29zM14 30h72M38 30V14h24v16", "#D9D5CC", "M42 46v28M58 46v28"),
        Verb::Timeout | Verb::Wait => ("M50 20a35 35 0 1 0 .1 0z", "#FFF", "M14 24 28 11M86 24 72 11M50 34v22l14 9"),
        Verb::Freeze => (DISC, "#BFE6FF", "M50 22v56M26 36l48 28M26 64l48-28"),
        Verb::Thaw => (
            "M50 28a22 22 0 1 0 .1 0z",
            GOLD,
            "M50 6v10m0 68v10M6 50h10m68 0h10M19 19l7 7m48 48 7 7M19 81l7-7m48-48 7-7",
        ),
        Verb::Cut => (DISC, "#FFD9D2", "M32 26l26 36a8 8 0 1 0 2-2M68 26 42 62a8 8 0 1 1-2-2"),
        Verb::Heal => (DISC, "#B9F27C", "M28 50h44M28 44a6 6 0 1 0 .1 0M72 44a6 6 0 1 0 .1 0"),
        Verb::LetGo => ("M24 12l60 38-60 38z", "#B9F27C", ""),
        Verb::SetBack => (DISC, "#FFF", "M50 32 30 50l20 18M70 32 50 50l20 18"),
        Verb::SetAhead => (DISC, "#FFF", "M50 32l20 18-20 18M30 32l20 18-20 18"),
    };
    drawing("small", "0 0 100 100", html! { <>{ path(shape, fill) }{ path(lines, "none") }</> })
}
