//! What the records mean to the chef, and the order in which she has read them.

use std::{collections::BTreeMap, sync::Arc};

use quorum_kernel::{NodeId, TraceEvent};

use crate::kafka::{Kafka, Message};

/// A record that the chef has read.
pub struct Reading {
    pub partition: u8,
    pub offset: usize,
    pub value: Arc<str>,
}

/// The meal that a value cancels. `no-soup` goes to the soup's partition, and `cancel-soup` to the other one.
pub fn canceled_by(value: &str) -> Option<&str> {
    value.strip_prefix("no-").or_else(|| value.strip_prefix("cancel-"))
}

/// The index of the first order that comes after its own cancellation.
pub fn late_order(values: &[Arc<str>]) -> Option<usize> {
    (0..values.len()).find(|at| values[..*at].iter().any(|earlier| canceled_by(earlier) == Some(&*values[*at])))
}

/// An answer repeats its partition from the start, so only the offsets that are new to the chef count.
pub fn readings(past: &[TraceEvent<Kafka>], chef: NodeId) -> Vec<Reading> {
    let mut asked = BTreeMap::new();
    let mut read: Vec<Reading> = Vec::new();
    for event in past {
        match event {
            TraceEvent::Sent { from, message: Message::Consume { sequence, partition }, .. } if *from == chef => {
                asked.insert(*sequence, *partition);
            }
            TraceEvent::Delivered { to, message: Message::Consumed { sequence, values }, .. } if *to == chef => {
                let Some(partition) = asked.remove(sequence) else { continue };
                let known = read.iter().filter(|reading| reading.partition == partition).count();
                let new = values.iter().cloned().enumerate().skip(known);
                read.extend(new.map(|(offset, value)| Reading { partition, offset, value }));
            }
            _ => {}
        }
    }
    read
}
