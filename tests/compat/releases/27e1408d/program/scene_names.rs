//! Names the public items of `quorum_scene_core` with their fields, variants, methods and traits, from its rustdoc. They can
//! move to another crate, where cargo-semver-checks no longer finds them.

use std::{fmt::Debug, hash::Hash};

use quorum_scene_core::*;
use serde::{Deserialize, Serialize};

#[rustfmt::skip]
fn names() {
    use quorum_scene_core::{Answer as _, ClockRate as _, Family as _, FixStatus as _, Limit as _, Limits as _, Link as
        _, Network as _, RECORDING_BYTES_MAX as _, Recording as _, Scenario as _, ScriptedAction as _, StakeContent as
        _, StakeView as _, Text as _, absent_students as _, answered as _, awaited_node as _, check_texts as _,
        edition_of as _, editions_of as _, i18n::BYTES_MAX as _, i18n::ENGLISH as _, i18n::add_renames as _,
        i18n::earlier_legend_names as _, i18n::english as _, i18n::entries as _, i18n::extend as _, i18n::known as _,
        i18n::languages as _, i18n::name as _, i18n::own_name as _, i18n::pick as _, i18n::say as _,
        i18n::say_in_english as _, i18n::set_language as _, i18n::set_names as _, i18n::time as _,
        i18n::with_current_names as _, i18n::with_names as _, is_key_timer as _, is_other_script as _, is_same_person as
        _, is_upload as _, link as _, model_verdicts as _, most_common_lesson as _, read_lesson as _, recorded_code as
        _, recorded_lesson as _, refuse_classmates_files as _, saved as _, search_job as _};
    |i18n::CatalogError { line, why, .. }: i18n::CatalogError| ();
    |i18n::Entry { id, line, args, wrong, .. }: i18n::Entry| ();
    (i18n::Catalog::read,);
    |it: i18n::Direction| matches!(it, i18n::Direction::Ltr | i18n::Direction::Rtl);
    (i18n::Direction::name,);
    |i18n::Language { code, name, dir, .. }: i18n::Language| ();
    (i18n::Language::english,);
    |i18n::LinkedRenames { 0: _, .. }: i18n::LinkedRenames| ();
    |i18n::LinkedEnglish { 0: _, .. }: i18n::LinkedEnglish| ();
    |it: Command| matches!(it, Command::Open(_) | Command::OpenComparison(_) | Command::OpenLesson(_) |
        Command::OpenRecording { json: _, lesson: _, .. } | Command::Reopen | Command::Look | Command::Show { json: _,
        property: _, .. } | Command::DeclaredSearch { mutant: _, .. } | Command::StepSearch | Command::SearchEnded {
        step: _, search_result: _, .. } | Command::SetCode(_) | Command::TestsEnded { step: _, failed: _, .. } |
        Command::Save | Command::Manual { on: _, .. } | Command::Forward | Command::Back | Command::Advance { to_us: _,
        .. } | Command::Seek { event: _, .. } | Command::SeekTime { to_us: _, .. } | Command::Branch { id: _, .. } |
        Command::Act { label: _, .. } | Command::Follow { manual_actions: _, to_us: _, .. } | Command::Why { event: _,
        .. } | Command::WhyFalse { property: _, .. } | Command::Without { event: _, .. } | Command::DismissExplanation |
        Command::Rules { shown: _, .. } | Command::Inspect { node: _, .. } | Command::View { id: _, .. } |
        Command::Diagram(_) | Command::Log | Command::Reset { seed: _, .. } | Command::Step { index: _, .. } |
        Command::Choose { answer: _, .. } | Command::Go | Command::Undo | Command::Recall { event: _, .. } |
        Command::RestoreAttack(_) | Command::Retry | Command::Solve | Command::Demonstrate | Command::StartAt { index:
        _, .. } | Command::Attempt);
    (Command::opens_run, Command::protocol, Command::to_json, Command::from_json,);
    |LessonSource { id, json, saved, seed, .. }: LessonSource| ();
    |it: Reply| matches!(it, Reply::Scene(_) | Reply::Recording(_) | Reply::Log(_) | Reply::Attempt(_) |
        Reply::SearchJob(_));
    (Reply::into_scene,);
    (Engine::refuse, Engine::handle,);
    |Assignment { title, hundredths, .. }: Assignment| ();
    |Gradebook { lesson, files, .. }: Gradebook<'static>| ();
    (Gradebook::<'static>::FIRST_STEP, Gradebook::<'static>::points, Gradebook::<'static>::header,
        Gradebook::<'static>::row, Gradebook::<'static>::students, Gradebook::<'static>::rows,
        Gradebook::<'static>::notes, Gradebook::<'static>::csv, Gradebook::<'static>::import_csv,
        Gradebook::<'static>::import, Gradebook::<'static>::gradescope,);
    |GradedFile { file, grade, .. }: GradedFile| ();
    (GradedFile::points, GradedFile::hundredths, GradedFile::score,);
    |Import { csv, advice, left_out, .. }: Import| ();
    |Roster { key_title, members, assignments, .. }: Roster| ();
    (Roster::assignment,);
    |RosterMember { name, key, ids, .. }: RosterMember| ();
    |Student { best, notes, canvas_id, .. }: Student<'static>| ();
    |FamilyListing { protocols, english, renamed, .. }: FamilyListing| ();
    |Listing { view, servers, clients, legend, .. }: Listing| ();
    (Listing::texts,);
    |ProtocolView { id, title, choice, settings, mutants, tries, .. }: ProtocolView| ();
    (ProtocolView::scenario,);
    |SettingView { setting, title, values, .. }: SettingView| ();
    |ManualAction { at_us, label, .. }: ManualAction| ();
    |Problem { text, .. }: Problem| ();
    |it: WorkerMessage| matches!(it, WorkerMessage::Ready(_) | WorkerMessage::Answer(_));
    (WorkerMessage::to_bytes, WorkerMessage::ready_bytes, WorkerMessage::from_bytes,);
    |Scene { protocol, title, mutant, seed, scenario, clock, nodes, arrangement, links, flights, tallies, legend,
        inspector, has_rules, rules, properties, broke, events, next, next_hidden, actions, actions_hidden, why,
        without, timeline, meters, happened, caption, sample_requests, views, view, load, lesson, departure, black_box,
        digest, .. }: Scene| ();
    |Caption { lead, detail, node, rests, continues_beat, .. }: Caption| ();
    |Clock { now_us, event_us, next_us, event, events, branch, clock_faults, .. }: Clock| ();
    |Inspector { node, memory, durable, since_event, .. }: Inspector| ();
    |Row { depth, name, value, many, change, .. }: Row| ();
    |Piece { text, mark, .. }: Piece| ();
    |it: Mark| matches!(it, Mark::Same | Mark::Gone | Mark::New);
    |it: Change| matches!(it, Change::None | Change::Step | Change::Since);
    |PropertyView { id, title, mode, holds, detail, fault_model, .. }: PropertyView| ();
    |ViolationView { property, detail, .. }: ViolationView| ();
    |it: PropertyMode| matches!(it, PropertyMode::Always | PropertyMode::Eventually | PropertyMode::Sometimes);
    |EventView { index, time_us, label, headline, icon, look, is_manual, fault, causal_role, at_cursor, ahead, .. }:
        EventView| ();
    |NextView { time_us, label, icon, look, .. }: NextView| ();
    |ActionView { label, words, node, icon, look, due_us, availability, rare, .. }: ActionView| ();
    |it: Availability| matches!(it, Availability::Yes | Availability::ClockFault | Availability::No(_));
    |Timeline { branches, end_us, eras, .. }: Timeline| ();
    |BranchView { id, letter, parent, from_us, to_us, events, first_action, without, marks, .. }: BranchView| ();
    |MarkView { time_us, event, tone, is_manual, .. }: MarkView| ();
    |Era { from_us, to_us, words, .. }: Era| ();
    |Meters { since, messages, lost, forced_writes, elapsed_us, call, .. }: Meters| ();
    |CallCost { client, request, messages, bytes, hops, forced_writes, elapsed_us, .. }: CallCost| ();
    |HistoryView { finding, key, lanes, columns, models, levels, cycle, .. }: HistoryView| ();
    |CycleStop { place, steps, dependency, reason, .. }: CycleStop| ();
    |HistoryBar { place, label, from, to, rank, faulty, .. }: HistoryBar| ();
    |LessonView { id, minutes, steps, step, task, done, settled, tried, at_start, hints, notes, controls, manual,
        real_time, views, comparisons, manual_actions, compared_actions, puzzle, stakes, .. }: LessonView| ();
    |PuzzleView { moves, budget, verbs, buttons, delay_ms, held, waits, continues, plays_on, outcome, recap, recalled,
        .. }: PuzzleView| ();
    |RecapEvent { event, headline, is_move, .. }: RecapEvent| ();
    |it: PuzzleOutcome| matches!(it, PuzzleOutcome::Open | PuzzleOutcome::Won | PuzzleOutcome::Missed(_));
    |ButtonView { id, actions, starts_time, .. }: ButtonView| ();
    |NoteView { id, at, pause, is_old, .. }: NoteView| ();
    |it: NoteAnchor| matches!(it, NoteAnchor::Node(_) | NoteAnchor::Link(_, _) | NoteAnchor::Message(_));
    |StepMark { id, done, right, best, par, .. }: StepMark| ();
    |it: TaskView| matches!(it, TaskView::Watch { reached: _, .. } | TaskView::Do { actions: _, started: _, reached: _,
        .. } | TaskView::Predict { answers: _, chosen: _, verdict: _, running: _, .. } | TaskView::Reach { reached: _,
        detail: _, .. } | TaskView::Break { property: _, holds: _, detail: _, budget: _, violated: _, within: _, best:
        _, par: _, events: _, searchable: _, search_result: _, .. } | TaskView::Fix { answers: _, chosen: _,
        is_own_attack: _, skips_moves: _, budget: _, .. } | TaskView::Search { property: _, budget: _, requests: _,
        search_result: _, .. } | TaskView::Write | TaskView::Quiz { answers: _, chosen: _, right: _, .. } |
        TaskView::Turn { turn: _, chosen: _, running: _, harm: _, .. });
    |BudgetView { kind, used, of, .. }: BudgetView| ();
    |Verdict { correct_answer, right, .. }: Verdict| ();
    |LoadView { dials, trends, .. }: LoadView| ();
    |Trend { title, top, lines, .. }: Trend| ();
    |TrendLine { name, tone, points, .. }: TrendLine| ();
    |Plot { width, height, unit, shapes, table, nothing, .. }: Plot| ();
    |PlotRow { label, value, expected, .. }: PlotRow| ();
    |it: Shape| matches!(it, Shape::Rect { at: _, size: _, ink: _, .. } | Shape::Line { points: _, ink: _, .. } |
        Shape::Text { at: _, anchor: _, words: _, ink: _, .. });
    |it: Anchor| matches!(it, Anchor::Start | Anchor::Middle | Anchor::End);
    |it: Ink| matches!(it, Ink::Axis | Ink::Grid | Ink::Label | Ink::Tick | Ink::Expected | Ink::Bar(_));
    |RuleSheet { state, rules, node, .. }: RuleSheet| ();
    |RuleView { id, title, about, bug, fired, effects, .. }: RuleView| ();
    |EffectView { words, fields, source, .. }: EffectView| ();
    |SourceLine { file, line, .. }: SourceLine| ();
    |DiagramOptions { around, hidden, compared, .. }: DiagramOptions| ();
    |SpaceTime { options, width, part, cursor, nodes, branch, compared, .. }: SpaceTime| ();
    |DiagramCursor { last, next, .. }: DiagramCursor| ();
    |DiagramBranch { events, messages, down, bars, .. }: DiagramBranch| ();
    |ComparedBranch { letter, from, shared, branch, .. }: ComparedBranch| ();
    |DiagramEvent { event, x, time_us, place, icon, look, label, words, logical_time, cut, is_manual, folded_us, .. }:
        DiagramEvent| ();
    |it: DiagramPlace| matches!(it, DiagramPlace::Node(_) | DiagramPlace::Message(_) | DiagramPlace::Links(_));
    |DiagramMessage { id, from, to, look, tag, sent, sent_x, copy_of, ended, end_x, fate, .. }: DiagramMessage| ();
    |it: DiagramFate| matches!(it, DiagramFate::InTransit | DiagramFate::Delivered | DiagramFate::Lost { why: _,
        halfway: _, .. });
    |DiagramBar { node, from, to, label, tone, .. }: DiagramBar| ();
    |NodeView { id, status, icon, tone, caption, badge, timers, slots, queue, isolated, clock_jump_ms, request, trace,
        asked, .. }: NodeView| ();
    (NodeView::is_idle,);
    |Trace { icon, words, .. }: Trace| ();
    |it: NodeStatus| matches!(it, NodeStatus::Up | NodeStatus::Paused | NodeStatus::Down);
    |TimerView { name, purpose, set_us, due_us, fire, .. }: TimerView| ();
    |LinkView { a, b, cut_ab, cut_ba, .. }: LinkView| ();
    |FlightView { id, from, to, name, kind, title, look, tag, sent_us, due_us, fate, expected_loss, fields, .. }:
        FlightView| ();
    |it: Fate| matches!(it, Fate::Flying | Fate::Held | Fate::Delivered | Fate::Lost { at_us: _, why: _, .. });
    |LegendItem { look, words, .. }: LegendItem| ();
    |it: EventIcon| matches!(it, EventIcon::Deliver | EventIcon::Lost | EventIcon::Duplicate | EventIcon::Delay |
        EventIcon::Timer | EventIcon::Crash | EventIcon::Restart | EventIcon::Pause | EventIcon::Resume | EventIcon::Cut
        | EventIcon::Heal | EventIcon::Request | EventIcon::Clock);
    |ViewTab { id, title, alarm, .. }: ViewTab| ();
    |OpenView { id, about, findings, models, body, .. }: OpenView| ();
    |Finding { words, faulty, .. }: Finding| ();
    |ModelVerdict { model, rule, allows, reason, .. }: ModelVerdict| ();
    |it: ViewBody| matches!(it, ViewBody::SpaceTime(_) | ViewBody::Lanes(_) | ViewBody::Board(_) | ViewBody::Ring(_) |
        ViewBody::Chart(_) | ViewBody::Picture(_));
    |PictureView { picture, messages, .. }: PictureView| ();
    |LanesView { lanes, from_us, .. }: LanesView| ();
    |LaneView { node, bars, points, down, .. }: LaneView| ();
    |BarView { from_us, to_us, label, tone, faulty, tick, .. }: BarView| ();
    |PointView { at_us, label, tone, .. }: PointView| ();
    |CausalPastView { question, event, time_us, headline, property, words, rows, hidden, older, marks, nodes, .. }:
        CausalPastView| ();
    |CauseView { event, time_us, headline, icon, look, is_manual, direct, because, .. }: CauseView| ();
    |it: CausalRole| matches!(it, CausalRole::Effect | CausalRole::Direct | CausalRole::Past);
    |CounterfactualView { question, event, label, branch, letter, until_us, cut_short, same, words, first, with,
        without, nodes, properties, passed_over, passed_over_hidden, .. }: CounterfactualView| ();
    |DifferenceView { with, without, .. }: DifferenceView| ();
    |MomentView { event, time_us, label, .. }: MomentView| ();
    |SideView { messages, lost, answered, .. }: SideView| ();
    |PropertyDifference { title, with, without, .. }: PropertyDifference| ();
    fn traits0<T: Clone + Debug + PartialEq + Eq + Send + Sync>() {}
    (traits0::<i18n::CatalogError>, traits0::<i18n::Entry>, traits0::<GradedFile>,);
    fn traits1<T: Sized>() {}
    (traits1::<i18n::Catalog>, traits1::<Engine>,);
    fn traits2<T: Clone + Copy + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static> + Send + Sync>() {}
    (traits2::<i18n::Direction>,);
    fn traits3<T: Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + Send + Sync>() {}
    (traits3::<i18n::Language>, traits3::<Command>, traits3::<LessonSource>, traits3::<Lazy<()>>,
        traits3::<ProtocolView>, traits3::<SettingView>, traits3::<ManualAction>, traits3::<Problem>,
        traits3::<Caption>, traits3::<Clock>, traits3::<Inspector>, traits3::<Row>, traits3::<Piece>,
        traits3::<PropertyView>, traits3::<ViolationView>, traits3::<EventView>, traits3::<NextView>,
        traits3::<ActionView>, traits3::<Availability>, traits3::<Timeline>, traits3::<BranchView>, traits3::<MarkView>,
        traits3::<Era>, traits3::<Meters>, traits3::<CallCost>, traits3::<HistoryView>, traits3::<CycleStop>,
        traits3::<HistoryBar>, traits3::<LessonView>, traits3::<PuzzleView>, traits3::<RecapEvent>,
        traits3::<PuzzleOutcome>, traits3::<ButtonView>, traits3::<NoteView>, traits3::<NoteAnchor>,
        traits3::<StepMark>, traits3::<TaskView>, traits3::<BudgetView>, traits3::<Verdict>, traits3::<LoadView>,
        traits3::<Trend>, traits3::<TrendLine>, traits3::<Plot>, traits3::<PlotRow>, traits3::<Shape>,
        traits3::<RuleSheet>, traits3::<RuleView>, traits3::<EffectView>, traits3::<SourceLine>, traits3::<SpaceTime>,
        traits3::<ComparedBranch>, traits3::<DiagramEvent>, traits3::<DiagramPlace>, traits3::<DiagramMessage>,
        traits3::<DiagramFate>, traits3::<DiagramBar>, traits3::<NodeView>, traits3::<Trace>, traits3::<TimerView>,
        traits3::<LinkView>, traits3::<FlightView>, traits3::<Fate>, traits3::<LegendItem>, traits3::<ViewTab>,
        traits3::<OpenView>, traits3::<Finding>, traits3::<ModelVerdict>, traits3::<ViewBody>, traits3::<PictureView>,
        traits3::<LaneView>, traits3::<BarView>, traits3::<PointView>, traits3::<CausalPastView>, traits3::<CauseView>,
        traits3::<CounterfactualView>, traits3::<DifferenceView>, traits3::<MomentView>,
        traits3::<PropertyDifference>,);
    fn traits4<T: Send + Sync>() {}
    (traits4::<i18n::LinkedRenames>, traits4::<i18n::LinkedEnglish>, traits4::<Gradebook<'static>>,
        traits4::<Student<'static>>,);
    fn traits5<T: Clone + Debug + PartialEq + Serialize + Deserialize<'static> + Send + Sync>() {}
    (traits5::<Reply>, traits5::<WorkerMessage>, traits5::<Scene>,);
    fn traits6<T: Clone + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static> + Send + Sync>() {}
    (traits6::<Assignment>, traits6::<Roster>, traits6::<RosterMember>, traits6::<DiagramOptions>,
        traits6::<DiagramBranch>, traits6::<LanesView>,);
    fn traits7<T: Clone + Debug + Default + PartialEq + Eq + Send + Sync>() {}
    (traits7::<Import>,);
    fn traits8<T: Clone + Debug + Serialize + Deserialize<'static> + Send + Sync>() {}
    (traits8::<FamilyListing>, traits8::<Listing>,);
    fn traits9<T: Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + Send + Sync>() {}
    (traits9::<Mark>, traits9::<Change>, traits9::<PropertyMode>, traits9::<Anchor>, traits9::<Ink>,
        traits9::<DiagramCursor>, traits9::<NodeStatus>, traits9::<EventIcon>, traits9::<CausalRole>,
        traits9::<SideView>,);
}
