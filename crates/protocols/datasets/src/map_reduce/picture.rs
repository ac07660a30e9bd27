//! Where the work is: the master's tasks, each worker's map output and task, and the files with the result.

use quorum_kernel::{
    NodeRef, Text,
    inspect::{Cargo, Item, ItemState, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use super::{Disk, MapReduce, Message, State, Task, Worker, words::Counts};

pub const PICTURE: PictureInfo<MapReduce> = PictureInfo { draw, cargo };

/// Maps have one color, and reduces another.
fn item(task: Task, detail: Option<Text>) -> Item {
    let (words, color) = match task {
        Task::Map(number) => (text!("map-reduce-picture-map", number), 1),
        Task::Reduce(number) => (text!("map-reduce-picture-reduce", number), 2),
    };
    Item { words, detail, color, ..Item::new(task) }
}

/// The words, each as often as it was counted.
fn words(counts: &Counts) -> String {
    let repeated = counts.iter().flat_map(|(word, count)| (0..*count).map(move |_| &**word));
    if counts.is_empty() { "–".to_owned() } else { repeated.collect::<Vec<_>>().join(" ") }
}

fn worker_items(Worker { running, output, .. }: &Worker) -> Vec<Item> {
    let done = output.iter().map(|(map, shares)| {
        let rows = shares.iter().map(words).collect::<Vec<_>>().join(" | ");
        let detail = Some(text!("map-reduce-rows", rows).shortened());
        item(Task::Map(*map), detail).final_if(true)
    });
    done.chain(running.iter().map(|it| item(it.attempt.task, Some(text!("map-reduce-picture-runs"))))).collect()
}

/// The files of the last job that has any.
fn files(disk: &Disk) -> Vec<Item> {
    let job = disk.output.keys().next_back().map(|file| file.job);
    let own: Vec<_> = disk.output.iter().filter(|(file, _)| Some(file.job) == job).collect();
    let items = own.iter().map(|(file, counts)| {
        let has_twin = own.iter().any(|(other, _)| other != file && other.task == file.task);
        let state = if has_twin { ItemState::Wrong } else { ItemState::Final };
        Item { state, ..item(file.task, Some(text!("map-reduce-rows", rows = words(counts)).shortened())) }
    });
    items.collect()
}

fn draw(&PictureSource { world, notes, .. }: &PictureSource<'_, MapReduce>) -> Picture {
    let job = notes.iter().rposition(|(.., note)| note.id == "map-reduce-starts-job").map_or(notes, |at| &notes[at..]);
    let to_do = |task: Task| {
        let was_done = job.iter().any(|(.., note)| **note == text!("map-reduce-is-done", task));
        match was_done {
            true => Item { state: ItemState::Wrong, ..item(task, Some(text!("map-reduce-picture-again"))) },
            false => Item { color: 0, ..item(task, None) },
        }
    };
    let shelf = |node: NodeRef<'_, MapReduce>| match node.state {
        Some(State::Master(master)) => {
            let open = master.job.iter().flat_map(|job| &job.tasks).filter(|(_, worker)| worker.is_none());
            Shelf::new(node.id, open.map(|(task, _)| to_do(*task)))
        }
        Some(State::Worker(worker)) => Shelf {
            status: worker.is_slow.then(|| text!("map-reduce-slow")),
            ..Shelf::new(node.id, worker_items(worker))
        },
        _ => Shelf::new(node.id, files(node.disk)),
    };
    Picture::Shelves(world.servers().map(shelf).collect())
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Heartbeat => Cargo::Hidden,
        Message::Assign { attempt, .. } | Message::Done(attempt) => Cargo::Item(item(attempt.task, None)),
        _ => Cargo::Plain,
    }
}
