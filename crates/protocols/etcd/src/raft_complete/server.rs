//! A server's side toward its clients. Only the leader takes requests and answers them.

use std::sync::Arc;

use quorum_common::{
    client::Reply,
    service::{Executed, Service},
    session::Call,
};
use quorum_kernel::Input;
use quorum_raft::complete::{Complete, Stage};

use super::{Answer, FollowerReads, Handler, Message, RaftComplete, Request, Server, Timer};

impl Handler<'_, '_, RaftComplete, Server> {
    pub(super) fn step(&mut self, input: Input<RaftComplete>) {
        let led = self.state.leads();
        let term = self.disk().log.raft.term;
        let applied = self.state.applied();
        match input {
            Input::Message { message: Message::Request(call), .. } => self.request(&call),
            Input::Message { from, message: Message::Raft(message) } => {
                self.state.step(self.config, Input::Message { from, message }, self.fx);
            }
            Input::Timer(Timer::Raft(timer)) => self.state.step(self.config, Input::Timer(timer), self.fx),
            _ => unreachable!("only clients get replies, and no channel is FIFO"),
        }
        while let Some(Executed { client, serial, answer, .. }) = self.state.next_executed() {
            // A leader can commit its own removal, and step down in the same step.
            if led && self.state.leader().is_none_or(|leader| leader == self.id) {
                self.fx.rule("request");
                self.fx.send(client, Message::Reply(Reply::done(serial, Answer::Store(answer))));
            }
        }
        for task in self.state.log.finished_tasks() {
            self.fx.rule("request");
            let answer = if task.stage == Stage::Done { Answer::Done } else { Answer::Refused };
            self.fx.send(task.client, Message::Reply(Reply::done(task.serial, answer)));
        }
        assert!(self.disk().log.raft.term >= term, "a server's term never goes down");
        let goes_back = self.config.log.bugs.installs_old_snapshots;
        assert!(
            self.state.applied() >= applied || goes_back,
            "not even a snapshot takes the store back to an earlier entry"
        );
        self.assert_invariants();
    }

    /// The conditions that are true between any two steps.
    fn assert_invariants(&self) {
        let server = &self.state.log;
        let disk = &self.disk().log;
        assert!(disk.snapshot_index() <= self.state.applied(), "a snapshot only covers applied entries");
        assert!(
            disk.raft.log.compacted() <= disk.snapshot_index(),
            "a server only discards entries that its snapshot covers"
        );
        assert!(server.leading.is_some() || server.tasks.is_empty(), "only a leader has unfinished changes");
        assert!(server.leading.is_none() || server.pre_votes.is_none(), "a leader collects no pre-votes");
    }

    fn request(&mut self, &Call { client, serial, ref command }: &Call<Request>) {
        self.fx.rule("request");
        let config = self.config;
        let id = self.id;
        let reads_alone = match config.follower_reads {
            FollowerReads::Never => false,
            FollowerReads::IfIdle => self.state.applied() == self.disk().log.raft.log.last_index(),
            FollowerReads::Always => true,
        };
        match command {
            Request::Store(command)
                if reads_alone
                    && !self.state.leads()
                    && let Some(answer) = self.state.service().read(command) =>
            {
                self.fx.send(client, Message::Reply(Reply::done(serial, Answer::Store(answer))));
            }
            _ if !self.state.leads() => {
                self.fx.send(client, Message::Reply(Reply::not_leader(serial, self.state.leader())));
            }
            Request::Store(command) => {
                self.state.propose(config, Arc::new(Call { client, serial, command: command.clone() }), self.fx);
            }
            Request::Change(change) => {
                self.state
                    .run(self.fx, |log, fx| Complete::change(&config.log, id, log, (client, serial, *change), fx));
            }
        }
    }
}
