//! Shortens runs that violate a property.

use quorum_kernel::{Action, Mode, Property, Spec, Trace, shrink};

use crate::{Space, Violation, fair::FairSchedule};

impl<P: Spec> Space<P> {
    /// Removes actions from a run that violates a property, until no single one can be removed. Actions that are no
    /// longer possible without an earlier one are removed too. The same run always gives the same result.
    ///
    /// # Panics
    /// If the run doesn't violate the property.
    pub fn shrunk(&self, property: &'static Property<P>, run: Vec<Action<P>>) -> Violation<P> {
        let mut fair = FairSchedule::default();
        let kept = shrunk(run.len(), &mut |indexes| self.still_breaks(property, &run, indexes, &mut fair));
        self.violation(property, kept.into_iter().map(|index| run[index].clone()).collect())
    }

    /// Takes those of the actions with these indexes that are possible, until the property is violated. Returns their
    /// indexes, or `None` if the property isn't violated. An eventual property is checked at the end.
    fn still_breaks(
        &self,
        property: &'static Property<P>,
        actions: &[Action<P>],
        indexes: &[usize],
        fair: &mut FairSchedule,
    ) -> Option<Vec<usize>> {
        let (mut state, mut trace, mut taken) = (self.start().clone(), Trace::default(), Vec::new());
        for index in indexes {
            let action = &actions[*index];
            if !self.allows(&state, action) {
                continue;
            }
            let broken = self.take(&mut state, action, &mut trace);
            taken.push(*index);
            match broken {
                Some(broken) if broken.id == property.id => return Some(taken),
                // A run that violates another property first shows something else.
                Some(_) => return None,
                None => {}
            }
        }
        let never = property.mode == Mode::Eventually && !self.settles(&state, property, fair);
        never.then_some(taken)
    }
}

/// Gets some of a run's indexes, and returns those that it takes to break the property.
type Reproduce<'a> = &'a mut dyn FnMut(&[usize]) -> Option<Vec<usize>>;

/// The indexes of the actions that matter in a run of this length.
fn shrunk(length: usize, reproduce: Reproduce<'_>) -> Vec<usize> {
    let all: Vec<usize> = (0..length).collect();
    shrink(reproduce(&all).expect("the run breaks the property"), reproduce)
}
