//! Random walks: any enabled action, in any order, with every safety property checked after each action.

use quorum_kernel::{Action, LabProtocol, NodeId, Status, Step, World};

use crate::{
    random::Random,
    scripted::{Format, Harness},
};

/// With more messages in flight, a walk loses many and duplicates none.
const CROWD: usize = 40;

/// The text of a client's next request, or `None` if it shouldn't make one now.
type Requests<P> = dyn Fn(&World<P>, NodeId, &mut Random) -> Option<String>;

/// How a protocol's walks choose their actions.
pub struct Walks<'a, P: LabProtocol> {
    /// One in so many actions is a request.
    pub requests: usize,
    pub request: &'a Requests<P>,
    /// One in so many of the servers' steps is cut short by a crash. `None` if servers don't crash.
    pub torn_steps: Option<usize>,
    /// An action's relative probability, such as [`weight`].
    pub weight: &'a dyn Fn(&World<P>, &Action<P>) -> usize,
}

/// The usual probability of an action. Faults have to be rare, or the cluster would never make progress.
pub fn weight<P: LabProtocol>(action: &Action<P>) -> usize {
    match action {
        Action::Step(Step::Deliver { .. } | Step::Disconnect { .. }) => 24,
        Action::Step(Step::Restart(_)) => 30,
        Action::Step(_) => 3,
        // A crashed client forgets its requests, so it would no longer wait for a reply.
        Action::Crash { node, .. } if node.is_client() => 0,
        Action::Crash { .. } | Action::Drop { .. } | Action::Duplicate { .. } => 2,
        Action::Cut { .. } | Action::Pause(_) => 1,
        Action::Heal { .. } => 6,
        Action::Resume(_) => 20,
        _ => 0,
    }
}

impl<P: LabProtocol> Walks<'_, P> {
    /// Picks a walk's next action.
    pub fn choose<F: Format<Protocol = P>>(&self, cluster: &Harness<F>, random: &mut Random) -> Action<P> {
        let world = cluster.world();
        let number = random.below(world.members().clients.into());
        let client = NodeId::client(1 + u8::try_from(number).expect("there are only a few clients"));
        if random.below(self.requests) == 0
            && world.node(client).status == Status::Up
            && let Some(text) = (self.request)(world, client, random)
        {
            let request = text.parse().unwrap_or_else(|_| panic!("`{text}` isn't a request"));
            return Action::Step(Step::Invoke { client, request });
        }
        let is_crowded = cluster.count_in_flight() > CROWD;
        let weigh = |action: &Action<P>| match action {
            Action::Duplicate { .. } if is_crowded => 0,
            Action::Drop { .. } if is_crowded => 40,
            action => (self.weight)(world, action),
        };
        match random.weighed(world.enabled(), weigh).expect("some action is enabled") {
            Action::Step(step)
                if !step.node().is_client() && self.torn_steps.is_some_and(|steps| random.below(steps) == 0) =>
            {
                let points = world.crash_points(&step, None).unwrap_or_default();
                let after = random.below(points.len());
                Action::CrashDuring { step, after, keep: random.below(points[after] + 1) }
            }
            action => action,
        }
    }

    /// Runs one walk, and returns the property that it violates, if any.
    pub fn run<F: Format<Protocol = P>>(
        &self,
        cluster: &mut Harness<F>,
        seed: u64,
        steps: u32,
    ) -> Option<&'static str> {
        let mut random = Random(seed);
        (0..steps).find_map(|_| {
            cluster.act(&self.choose(cluster, &mut random)).expect("an enabled action succeeds");
            cluster.violated
        })
    }

    /// Runs one walk, which must violate no property.
    pub fn check<F: Format<Protocol = P>>(&self, cluster: &mut Harness<F>, seed: u64, steps: u32) {
        let violated = self.run(cluster, seed, steps);
        assert_eq!(violated, None, "seed {seed}\n{}{}", cluster.command("check").unwrap_or_default(), cluster.logs());
    }

    /// Checks that a walk catches each buggy variant, except those that are `out_of_reach`. `cluster` gets the
    /// variant's ID and the seed.
    pub fn check_variants<F: Format<Protocol = P>>(
        &self,
        out_of_reach: impl Fn(&str) -> bool,
        cluster: impl Fn(&str, u64) -> Harness<F>,
    ) {
        let survives = |id: &&str| (0..2_000).all(|seed| self.run(&mut cluster(id, seed), seed, 1_500).is_none());
        let variants = P::MUTANTS.iter().map(|mutant| mutant.id);
        assert_eq!(variants.filter(|id| !out_of_reach(id)).filter(survives).collect::<Vec<_>>(), [""; 0]);
    }
}
