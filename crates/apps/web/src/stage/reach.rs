//! Shades the servers that a client can still reach, if some of its links are cut. Where two clients' areas overlap,
//! both reach the server.

use quorum_kernel::{NodeId, inspect::Arrangement};
use quorum_scene_core::{LinkView, Scene};
use yew::{Html, html};

use super::{geometry::Point, layout::Layout, place::Place};

/// A client, and the servers at both ends of its area.
pub struct Reach {
    pub client: NodeId,
    corners: [Point; 3],
    rim: f64,
}

/// The area of each client that has one. Only servers in a row can be shaded.
pub fn areas(scene: &Scene, layout: &Layout) -> Vec<Reach> {
    let area = |(client, place): (&NodeId, &Place)| {
        let server = |link: &LinkView| {
            let (_, server) = [(link.a, link.b), (link.b, link.a)].into_iter().find(|(end, _)| end == client)?;
            Some((layout.place(server)?.at, link.cut_ab && link.cut_ba))
        };
        let links = scene.links.iter().filter(|link| !layout.partition.separates(link));
        let [left, right] = reachable_span(&links.filter_map(server).collect::<Vec<_>>())?;
        Some(Reach { client: *client, corners: [place.at, left, right], rim: place.rim })
    };
    let has_rows = matches!(scene.arrangement, Arrangement::Rows(_));
    layout.places().filter(|(id, _)| has_rows && id.is_client()).filter_map(area).collect()
}

/// Draws an area in the color that its client has while it holds a lock.
pub fn reach_mark(Reach { client, corners, rim }: &Reach) -> Html {
    let points: String = corners.iter().map(|Point { x, y }| format!("{x:.1},{y:.1} ")).collect();
    let class = if client.number() % 2 == 1 { "reach tone-lead" } else { "reach tone-grant" };
    html! { <polygon {class} {points} stroke-width={format!("{:.0}", 2.0 * rim + 8.0)} data-reach={client.to_string()} /> }
}

/// Takes each server's place, and whether the link to it is cut. Returns the first and the last reachable server in
/// the row of those that are cut off. `None` if no single area could cover only reachable servers.
fn reachable_span(servers: &[(Point, bool)]) -> Option<[Point; 2]> {
    let cut_off = || servers.iter().filter(|(_, is_cut)| *is_cut).map(|(at, _)| *at);
    let row = cut_off().next()?.y;
    let is_in_row = |at: &Point| (at.y - row).abs() < 1.0;
    let reachable = || servers.iter().filter(|(at, is_cut)| !is_cut && is_in_row(at)).map(|(at, _)| *at);
    let (left, right) =
        (reachable().min_by(|a, b| a.x.total_cmp(&b.x))?, reachable().max_by(|a, b| a.x.total_cmp(&b.x))?);
    cut_off().all(|at| is_in_row(&at) && !(left.x..=right.x).contains(&at.x)).then_some([left, right])
}

#[cfg(test)]
mod tests {
    use super::{super::geometry::point, *};

    /// A row of servers, with an `x` for each one that's cut off, and one more server below them.
    fn span(row: &str) -> Option<[f64; 2]> {
        let servers = row.chars().zip(0..).map(|(mark, x)| (point(f64::from(x), 0.0), mark == 'x'));
        let servers: Vec<_> = servers.chain([(point(9.0, 50.0), false)]).collect();
        reachable_span(&servers).map(|ends| ends.map(|end| end.x))
    }

    #[test]
    fn an_area_never_covers_a_server_that_is_cut_off() {
        assert_eq!(span("...xx"), Some([0.0, 2.0]));
        assert_eq!(span("x.xxx"), Some([1.0, 1.0]));
        assert_eq!([span("..x.."), span("....."), span("xxxxx")], [None; 3]);
    }
}
