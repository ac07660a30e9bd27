//! What the page and a session say to each other. It has IDs, and the page finds their text in the lesson.

use quorum_kernel::{NodeId, Text};
use serde::{Deserialize, Serialize};

use crate::{Order, frame::Frame, peaks::Peaks, trace::Trace};

/// Something that a learner presses. A press that doesn't fit the screen does nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Press {
    /// Opens the step with this index, as the learner has left it.
    Open(usize),
    /// Makes the move with this label.
    Move(String),
    /// Takes back all moves after this many.
    Rewind(usize),
    /// Asks for a hint. The second one in a position names a move.
    Hint,
    /// Makes the checker's next press, for a lecturer's clicker.
    Demonstrate,
    /// Takes back the last press that has changed anything, for the clicker's other button.
    Back,
    /// “It can't be done.”
    GiveUp,
    /// Points at the server that stops the learner. Pointing at it again shows what happens if it forgets.
    Point(NodeId),
    /// Picks an option for a blank or as a reason, or an exam's answer. Once the whole sheet has held, a wrong option is attacked at once.
    Choose(String),
    /// Lets the gremlin attack the whole sheet, or a level's table. Once the sheet has held, it shows that sheet again.
    Attack,
    /// Goes to the position after this many moves of the run that's shown.
    Seek(usize),
    /// Opens a new position for one of the levels that have a generator.
    Generate(Order),
    /// Decides a case of the table of the level with this index.
    #[expect(missing_docs, reason = "they're indexes too")]
    Decide { level: usize, case: usize, choice: u8 },
    /// Lets the gremlin show its attack on the learner's table.
    Watch,
    /// Goes back to a table that has held, to try another one.
    Rewrite,
    /// Points at the case that's to blame for the run on the board.
    Blame(usize),
    /// Goes on from a win to its repair.
    GoOn,
}

/// Everything that the page shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Screen {
    /// The index of the open step.
    pub step: usize,
    /// The board. All frames but the last one are only shown for a moment.
    pub frames: Vec<Frame>,
    /// The whole run up to the last frame, in each of the level's worlds.
    pub traces: Vec<Trace>,
    /// How much room the run's position needs.
    pub peaks: Peaks,
    /// What the learner is asked.
    pub task: Task,
    /// The fewest moves that win the open level, if it can be won and isn't graded.
    pub par: Option<u32>,
    /// The rules that the sheet shows.
    pub rules: Vec<RuleView>,
    /// The run on the board, if it isn't the learner's.
    pub replay: Option<Replay>,
    /// Whether the step is finished.
    pub is_done: bool,
    /// Whether the first answer in the step was right, once there is one.
    pub first_answer: Option<bool>,
    /// What a reload needs.
    pub saved: Saved,
}

/// The learner's work in a step. It has everything that decides the step's screen, besides their wins in other levels.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Saved {
    /// The step's ID.
    pub step: String,
    /// The labels of the moves.
    pub moves: Vec<String>,
    /// Whether a hint has named one of them.
    pub is_helped: bool,
    /// The calls, servers, options and answers since the last move, in order.
    pub answers: Vec<Press>,
    /// What the generator was asked for, if the position is from there.
    #[serde(default)]
    pub order: Option<Order>,
    /// The choices in each table so far, by the index of its level. The other levels have none.
    #[serde(default)]
    pub tables: Vec<Vec<Option<u8>>>,
    /// How far the learner has got with the level's table.
    #[serde(default)]
    pub writing: Writing,
    /// Whether their first answer was right, once there is one.
    #[serde(default)]
    pub first_answer: Option<bool>,
    /// What the checker has told them about the position on the board.
    #[serde(default)]
    pub told: Option<Told>,
    /// How many moves of the run that's shown are made, if there is one.
    #[serde(default)]
    pub shown_at: Option<usize>,
    /// Whether they have finished the level's table, although they may be trying another one now.
    #[serde(default)]
    pub has_written: bool,
    /// Whether they have seen the gremlin beat the option of the whole sheet that no level has offered.
    #[serde(default)]
    pub has_seen_last_option: bool,
    /// Whether they have gone on from their win to its repair.
    #[serde(default)]
    pub has_gone_on: bool,
}

/// An [`Advice`] without its words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Told {
    /// The first hint in a position.
    Hint,
    /// The second one.
    SecondHint,
    /// That the level can be won, after a call.
    WrongCall,
}

/// The work on a level's table, besides its choices.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Writing {
    /// What the learner is asked.
    pub stage: Stage,
    /// The table that the gremlin has attacked last.
    pub judged: Vec<u8>,
    /// The learner's own attack on it.
    pub moves: Vec<String>,
    /// The cases that they have blamed, in order. Unless they're still asked, the last one was right.
    pub blamed: Vec<usize>,
    /// How many of their tables have failed.
    pub failures: u8,
}

/// What a learner is asked while they write a rule.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stage {
    /// Decide each case.
    #[default]
    Deciding,
    /// Break your rule from the gremlin's position.
    Breaking,
    /// Point at the case that's to blame.
    Blaming,
    /// The rule holds.
    Held,
    /// Point at the case that another rule gets wrong.
    Quiz,
    /// They have found that case.
    Passed,
}

impl Screen {
    /// Whether a win has the screen to itself. Its repair waits until the learner goes on.
    pub fn stays_at_win(&self) -> bool {
        let Saved { has_gone_on, answers, tables, .. } = &self.saved;
        let has_begun = *has_gone_on || !answers.is_empty() || tables.iter().flatten().any(Option::is_some);
        matches!(self.task, Task::Repair { .. } | Task::Write { .. } | Task::Rule { .. }) && !has_begun
    }

    /// The moves that *Undo* takes back.
    pub fn moves(&self) -> &[String] {
        if self.saved.writing.stage == Stage::Breaking { &self.saved.writing.moves } else { &self.saved.moves }
    }

    /// What the checker says about the learner's position.
    pub fn advice(&self) -> Option<&Advice> {
        self.task.advice()
    }
}

impl Task {
    pub(crate) fn advice(&self) -> Option<&Advice> {
        if let Self::Play { advice, .. } | Self::Write { advice, .. } = self { advice.as_ref() } else { None }
    }
}

impl Saved {
    /// The ID of the first reason that the learner has given for “It can't be done”.
    pub fn reason(&self) -> Option<&String> {
        let mut after_call = self.answers.iter().skip_while(|press| **press != Press::GiveUp);
        after_call.find_map(|press| if let Press::Choose(id) = press { Some(id) } else { None })
    }
}

/// What the learner is asked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Task {
    /// Reach the goal.
    Play {
        /// The ID of the level's miss that has ended the attempt.
        miss: Option<String>,
        /// Whether no move is left.
        is_over: bool,
        /// What the checker says about this position.
        advice: Option<Advice>,
    },
    /// Point at the server that stops you.
    Point {
        /// The servers that were wrong.
        harmless: Vec<NodeId>,
    },
    /// The level is won, or proved impossible.
    Won {
        /// Whether that earns the gold medal.
        is_gold: bool,
        /// The server that stops the learner, if the level can't be won.
        blocker: Option<NodeId>,
    },
    /// The level is won. Fill in a blank.
    Repair {
        /// Whether the win earns the gold medal.
        is_gold: bool,
        /// The rule's ID.
        rule: String,
        /// The options, each with whether it has held, once it was tried.
        options: Vec<(String, Option<bool>)>,
        /// The gremlin's report on the last one.
        report: Option<Report>,
        /// The wrong option that the learner has to see before they go on.
        unseen: Option<String>,
    },
    /// The level is won. Write a rule as a table. [`Saved::writing`] has the rest.
    Write {
        /// Whether the win and the table earn the gold medal.
        is_gold: bool,
        /// The rule's ID.
        rule: String,
        /// The gremlin's report on the last table.
        report: Option<Report>,
        /// What the checker says about the learner's attack on it.
        advice: Option<Advice>,
        /// Whether that attack has no move left.
        is_over: bool,
    },
    /// Fill in all blanks.
    Sheet {
        /// The gremlin's report on the sheet as it is.
        report: Option<Report>,
        /// Once the sheet has held: a wrong option that no level has offered, and that the learner has to see.
        unseen: Option<String>,
    },
    /// Follow a run in the paper's words.
    Tour {
        /// The ID of the part that's on the board.
        stop: Option<String>,
        /// Whether the run waits for the learner, because that part is over.
        is_waiting: bool,
    },
    /// Say what can still happen.
    Exam {
        /// The IDs of the answers that were tried, in order.
        tried: Vec<String>,
    },
    /// Say which other option would let you win.
    Reason {
        /// The IDs of the level's reasons, each with whether it has turned out to be wrong.
        options: Vec<(String, bool)>,
    },
    /// In graded work, “It can't be done” is the learner's answer. Only the grader says whether it's right.
    Called {
        /// The ID of their reason, if the level has any.
        reason: Option<String>,
    },
    /// A level of an assignment is won. Fill in a blank or a table, which only the grader attacks.
    Rule {
        /// The rule's ID.
        rule: String,
        /// The IDs of the options. A table has none.
        options: Vec<String>,
        /// The chosen option's ID, or the whole table [in words](crate::format::RuleTable::spell).
        answer: Option<String>,
    },
}

/// What the checker says about a position.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Advice {
    /// It can be won.
    Winnable {
        /// The fewest moves that it takes.
        moves: usize,
        /// The label of the first one, if the learner has asked twice.
        next: Option<String>,
    },
    /// It could be won until a move.
    Lost {
        /// The move's number, from 1.
        at: usize,
        /// The move, and what it made the nodes say.
        why: Vec<(Option<NodeId>, Text)>,
    },
    /// The level can't be won. The first hint only has the lesson's text, so that the call is still the learner's.
    Hopeless {
        /// Whether the learner has asked twice.
        is_said: bool,
    },
    /// The search has given up.
    Unknown,
    /// The learner has called the level impossible, and it isn't.
    WrongCall,
    /// The generator has found no position within its budget, so the last one is still open.
    NothingGenerated,
}

/// One rule of the sheet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleView {
    /// Its ID.
    pub id: String,
    /// The ID of the option in its blank.
    pub option: Option<String>,
    /// The IDs of the options that can be put there now.
    pub choices: Vec<String>,
    /// If it's to be written as a table now: the index of the level that has the table.
    pub table: Option<usize>,
    /// Whether it's final, and has its textbook name.
    pub is_earned: bool,
    /// Whether this is the first step that shows it.
    pub is_new: bool,
    /// Whether it's from an earlier game.
    pub is_inherited: bool,
}

/// What the gremlin has tried against some rules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The ID of the option that was tried, or that's to blame on a whole sheet.
    pub option: Option<String>,
    /// The indexes of the levels whose attacks it has repeated without success.
    pub survived: Vec<usize>,
    /// The ID of the position in which it has won.
    pub position: Option<String>,
    /// How it has ended.
    pub verdict: Verdict,
}

/// How the gremlin's attack has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// The learner's own attack from the level with this index still works.
    Repeated(usize),
    /// A search has found an attack.
    Found,
    /// A search has found a run that gets stuck.
    Stuck,
    /// Its searches have seen all of these positions, and found nothing.
    Holds(usize),
    /// A search has given up.
    Unknown,
}

/// A run that the learner can step through.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replay {
    /// How many of its moves are made.
    pub at: usize,
    /// How many it has.
    pub of: usize,
}
