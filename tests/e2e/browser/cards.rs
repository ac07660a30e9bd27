//! Actions on messages, nodes and links, from their cards and from the inspector.

use quorum_e2e::{LAPTOP, Page, visit};
use serde_json::{Value, json};

/// Steps forward until a message of this kind is in flight, and returns its name.
fn next_message(page: &Page, kind: &str) -> String {
    loop {
        if let Some(message) = page.reachable_message(kind) {
            return message;
        }
        page.forward();
    }
}

fn message(id: &str) -> String {
    format!("[data-message='{id}']")
}

#[test]
fn a_message_is_delivered_dropped_duplicated_and_delayed() {
    visit("message-cards", LAPTOP.still(), |page| {
        page.open_sandbox();

        let delivered = next_message(page, "RequestVote");
        let before = page.clock();
        page.open_card(&message(&delivered));
        page.read(".card", "term");
        page.press_action('d');
        page.just_did(&format!("deliver {delivered}"));
        page.see(&format!("{}[data-status=delivered]", message(&delivered)));
        assert_eq!(page.clock().us, before.us, "delivering now takes no time");

        let dropped = next_message(page, "RequestVote");
        page.open_card(&message(&dropped));
        page.press_action('x');
        page.just_did(&format!("drop {dropped}"));
        page.see(&format!("{}[data-status=lost][aria-label*=dropped]", message(&dropped)));

        let duplicated = next_message(page, "RequestVote");
        page.open_card(&message(&duplicated));
        page.press_action('c');
        page.just_did(&format!("duplicate {duplicated}"));
        page.see(&format!("{}[data-status=flying]", message(&duplicated)));
        page.see(&format!("{}[data-status=flying]", message(&format!("{duplicated}.1"))));

        let delayed = next_message(page, "Vote");
        let arrives = format!("deliver {delayed}");
        let due = due(page, &arrives);
        page.open_card(&message(&delayed));
        page.press_action('l');
        page.just_did(&format!("delay {delayed} 50000us"));
        page.see(&format!("{}[data-status=flying]", message(&delayed)));
        let later = self::due(page, &arrives);
        assert!((later - due - 0.05).abs() < 1e-6, "due at {due} s before and at {later} s after");
    });
}

/// The time when an event is due, in seconds, according to the event list.
fn due(page: &Page, label: &str) -> f64 {
    let css = format!("[data-next='{label}'] time");
    page.text(&css).parse().unwrap_or_else(|_| page.fail(&css, "it isn't a number"))
}

#[test]
fn a_nodes_card_injects_and_repairs_faults() {
    visit("node-cards", LAPTOP.still(), |page| {
        page.open_sandbox();
        let node = "[data-node=n2]";
        let press_action = |key: char, label: &str| {
            page.open_card(node);
            page.press_action(key);
            page.just_did(label);
        };
        press_action('p', "pause n2");
        page.node_is("n2", "paused");
        press_action('p', "resume n2");
        page.node_is("n2", "up");
        press_action('i', "isolate n2");
        page.see("[data-wall]");
        page.read(".faults", "n2 is isolated from all other nodes");
        press_action('i', "rejoin n2");
        page.see_no("[data-wall]");
        page.see_no(".faults");
        press_action('t', "fire n2 election");
        page.see(&format!("{node}[data-role=candidate]"));
        page.read(".faults", "earlier than any correct clock allows");
        press_action('x', "crash n2");
        page.node_is("n2", "down");
        page.read(".inspector", "its memory is gone");
        press_action('r', "restart n2");
        page.node_is("n2", "up");
        page.read("[data-field=term] dd", "1");
        press_action('w', "wipe n2");
        page.node_is("n2", "down");
        press_action('r', "restart n2");
        page.read("[data-field=term] dd", "0");
    });
}

#[test]
fn the_inspector_injects_and_repairs_faults() {
    visit("inspector-acts", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.click("[data-inspect=n4]");
        page.read("#state-title", "n4’s state");
        for act in ["pause n4", "resume n4", "isolate n4", "rejoin n4", "fire n4 election", "crash n4", "restart n4"] {
            page.click(&format!(".acts [data-act='{act}']"));
            page.just_did(act);
        }
        page.click(".acts [data-act='wipe n4']");
        page.node_is("n4", "down");
        page.click(".faults [data-act='restart n4']");
        page.node_is("n4", "up");
        page.click(".acts [data-act='isolate n4']");
        page.see("[data-wall]");
        page.click(".acts [data-act='crash n4']");
        page.node_is("n4", "down");
        page.click("#faults-title ~ button");
        page.node_is("n4", "up");
        page.see_no("[data-wall]");
    });
}

#[test]
fn a_link_is_cut_and_healed_in_one_or_both_directions() {
    visit("link-cards", LAPTOP.still(), |page| {
        page.open_sandbox();
        let link = "[data-link='n1|n2']";
        let line = "[data-link-line='n1|n2'] .link-hit";
        let scissors = "[data-link-line='n1|n2'] .cut-ground";
        let press_action = |place: &str, key: char, label: &str| {
            page.open_card(place);
            page.press_action(key);
            page.just_did(label);
        };
        press_action(line, 'x', "cut n1|n2");
        page.see(&format!("{link}[aria-label*='cut in both directions']"));
        page.read(".faults", "The link between n1 and n2 is cut in both directions");
        page.click(".faults [data-act='heal n1|n2']");
        page.just_did("heal n1|n2");
        press_action(line, '1', "cut n1>n2");
        page.see(&format!("{link}[aria-label*='cut from n1 to n2']"));
        page.read(".faults", "The link from n1 to n2 is cut");
        press_action(scissors, '2', "cut n2>n1");
        page.see(&format!("{link}[aria-label*='cut in both directions']"));
        press_action(scissors, 'h', "heal n1|n2");
        page.see(&format!("{link}[data-cut=false]"));
        page.see_no(".faults");

        // A message sent over a cut link is lost, and its label says why.
        press_action(line, '1', "cut n1>n2");
        page.click("[data-inspect=n1]");
        page.click(".acts [data-act='fire n1 election']");
        let request = "n1>n2 RequestVote#1";
        while page.count(&format!("{}[data-status=lost]", message(request))) == 0 {
            page.forward();
        }
        page.see(&format!("{}[data-status=lost][aria-label*=cut]", message(request)));
    });
}

#[test]
fn a_client_sends_a_request_and_gets_a_reply() {
    visit("client-requests", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.press("]");
        page.press("]");
        page.hurry();
        page.play();
        page.leader_after(0);
        page.pause();

        page.open_card("[data-node=c1]");
        let request = page.text(".card .samples button");
        page.click(".card .samples button");
        page.see_no(".card");
        page.just_did(&format!("invoke c1 {request}"));
        page.see(&format!("[data-node=c1][aria-label*='{request}']"));
        page.play();
        page.see("[data-property=entry-committed][data-status=yes]");
        page.until("the client to have its answer", CLIENT_IS_IDLE, Value::Null);
        page.pause();

        page.click("[data-inspect=c1]");
        page.click(".inspector .request input");
        page.type_in("put lab 7");
        page.press("Enter");
        page.just_did("invoke c1 put lab 7");
    });
}

const CLIENT_IS_IDLE: &str = "one('[data-node=c1]').getAttribute('aria-label').includes('idle client')";

/// An invalid request shows an error message that the user can dismiss.
#[test]
fn an_invalid_request_shows_an_error() {
    visit("refusals", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.click("[data-inspect=c1]");
        page.click(".inspector .request input");
        page.type_in("dance");
        page.press("Enter");
        page.read(".toast", "dance");
        page.at_event(0);
        page.click(".toast button");
        page.see_no(".toast");

        // The run continues as if there had been no request.
        page.forward();
        page.see_no(".toast");
    });
}

/// A card takes the focus when it opens, and returns it when it closes.
#[test]
fn escape_the_close_button_and_an_outside_click_close_a_card() {
    visit("card-closing", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.open_card("[data-node=n3]");
        page.focus_on(".card *");
        page.press("Escape");
        page.see_no(".card");
        page.focus_on("[data-node=n3]");
        page.open_card("[data-node=n3]");
        page.click(".card .card-close");
        page.see_no(".card");
        page.open_card("[data-node=n3]");
        page.click(".clock");
        page.see_no(".card");
        page.open_card("[data-node=n3]");
        page.click("[data-node=n1]");
        page.read(".card .card-title", "n1");
    });
}

/// The longest message kind leaves no room for the sender and receiver on the same line.
#[test]
fn a_cards_title_only_wraps_between_its_parts() {
    visit("card-title", LAPTOP.still(), |page| {
        page.open_sandbox();
        let id = next_message(page, "AppendResponse");
        page.open_card(&message(&id));
        let lines = "all('.card-title > *').map(part => Math.round(part.getBoundingClientRect().height / 18))";
        assert_eq!(page.value(lines, Value::Null), json!([1, 1]));
    });
}
