//! Lets stateright search one of our spaces. The benchmark and `tests/tests/stateright_peer.rs` share it.

use quorum_checker::{Space, State};
use quorum_kernel::{Action, Spec, Trace};
use stateright::{Model, Property};

/// The name of one property that combines all safety properties.
pub const ALL: &str = "all safety properties";

/// A space as a model for stateright, with the same states, actions and properties.
pub struct Peer<P: Spec>(pub Space<P>);

impl<P: Spec> Model for Peer<P> {
    type State = State<P>;
    type Action = Action<P>;

    fn init_states(&self) -> Vec<Self::State> {
        vec![self.0.start().clone()]
    }

    fn actions(&self, state: &Self::State, actions: &mut Vec<Self::Action>) {
        actions.extend(self.0.actions(state));
    }

    fn next_state(&self, before: &Self::State, action: Self::Action) -> Option<Self::State> {
        let mut state = before.clone();
        self.0.take(&mut state, &action, &mut Trace::default());
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always(ALL, |model: &Self, state: &Self::State| {
            model.0.checked().zip(&state.ghosts).all(|(property, ghost)| (property.holds)(ghost, &state.world))
        })]
    }
}
