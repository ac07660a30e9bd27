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
        let run = self.still_breaks(property, &run, &mut fair).expect("the run breaks the property");
        let run = shrink(run, |fewer| self.still_breaks(property, fewer, &mut fair));
        self.violation(property, run)
    }

    /// Takes the actions that are possible, in order, until the property is violated. Returns the actions taken, or
    /// `None` if the property isn't violated. An eventual property is checked at the end.
    fn still_breaks(
        &self,
        property: &'static Property<P>,
        actions: &[Action<P>],
        fair: &mut FairSchedule,
    ) -> Option<Vec<Action<P>>> {
        let (mut state, mut trace, mut taken) = (self.start().clone(), Trace::default(), Vec::new());
        for action in actions.iter() {
            if !self.allows(&state, action) {
                continue;
            }
            let broken = self.take(&mut state, action, &mut trace);
            taken.push(action.clone());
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
