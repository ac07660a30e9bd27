//! The ring that learners rearrange, and what the lessons say about it.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};

/// How many keys n2 to n6 have, by the colors of the dots. The numbers above the bars have to agree.
fn shares(page: &Page) -> [i64; 5] {
    [1, 2, 3, 4, 5].map(|nth| {
        let dots = page.count(&format!(".key-dots .own-{nth}"));
        let shown = page.value("Number(one(arg).textContent)", format!(".servers > :nth-child({nth}) b"));
        assert_eq!(shown, dots);
        dots as i64
    })
}

/// How many keys each server gains by a change, and how many keys it moves.
fn effect(page: &Page, change: impl FnOnce()) -> ([i64; 5], i64) {
    let before = shares(page);
    change();
    let (after, moved) = (shares(page), page.count(".key-dots .moved"));
    assert_eq!((after.iter().sum::<i64>(), page.text("text.count")), (1000, moved.to_string()));
    (std::array::from_fn(|nth| after[nth] - before[nth]), moved as i64)
}

fn open(page: &Page, address: &str) {
    page.go(address);
    page.see("ring-playground .servers");
}

#[browser_test(PHONE.dark().still())]
fn a_new_server_takes_one_arc_but_changes_most_remainders(page: &Page) {
    open(page, "#/lesson/test-ring?step=thousand-keys");
    let (gains, moved) = effect(page, || page.tap(".servers .outside"));
    assert!(moved > 0 && gains == [-moved, 0, 0, 0, moved], "{gains:?}");
    page.must_be_accessible("the ring");
    page.tap("[data-view=play-modulo]");
    page.see("[data-view-id=play-modulo]");
    let (moved, new_share) = (page.count(".key-dots .moved"), shares(page)[4]);
    assert!((770..=830).contains(&moved) && (170..=230).contains(&new_share), "{moved}, {new_share}");
}

#[browser_test(LAPTOP.still())]
fn dragging_a_server_only_trades_keys_with_the_next_one(page: &Page) {
    const N3: &str = ".handles [aria-label=Lima]";
    open(page, "#/lesson/test-ring?step=even-by-hand");
    let center = "(({ x, y, width, height }) => [x + width / 2, y + height / 2])(one(arg).getBoundingClientRect())";
    let place = |css: &str| serde_json::from_value::<(f64, f64)>(page.value(center, css)).expect("two numbers");
    let (x, y) = place("ring-playground svg");
    let (gains, moved) = effect(page, || page.drag(place(&format!("{N3} circle")), (x, y + 150.0)));
    assert!(moved > 100 && gains == [-moved, moved, 0, 0, 0], "{gains:?}");
    assert_eq!(page.value("one(arg).ariaValueNow", N3), "180");
    page.focus_on(N3);
    let (gains, moved) = effect(page, || page.press("ArrowLeft"));
    assert!(moved > 0 && gains == [moved, -moved, 0, 0, 0], "{gains:?}");
    let (gains, moved) = effect(page, || page.click(".servers > :nth-child(2)"));
    assert_eq!(gains, [moved, -moved, 0, 0, 0]);
    [1, 3, 4].iter().for_each(|nth| page.click(&format!(".servers > :nth-child({nth})")));
    assert_eq!(shares(page), [0, 0, 0, 0, 1000]);
    page.see(".servers > :nth-child(5):disabled");
}

#[browser_test(LAPTOP.still())]
fn the_lessons_servers_keep_their_names_and_their_first_points(page: &Page) {
    open(page, "#/lesson/invent-ring?step=by-hand");
    let with_one_point = shares(page);
    let (gains, moved) = effect(page, || page.click(".servers > :nth-child(2)"));
    assert_eq!(gains, [moved, -moved, 0, 0, 0]);
    assert_eq!(
        page.value("all(arg).map(name => name.textContent).join()", ".servers .name"),
        "Oslo,Lima,Rome,Kiel,Baku"
    );
    page.go("#/lesson/invent-ring?step=slide");
    page.see("[data-view-id=play-points] .servers");
    assert_eq!(shares(page), with_one_point);
    page.tab_to("ring-playground input");
    page.press("End");
    let (gains, moved) = effect(page, || page.click(".servers .outside"));
    assert!(gains[..4].iter().all(|gain| *gain < -15) && gains[4] == moved, "{gains:?}");
}
