//! Three members that do little more than run Raft: in-memory logs, messages as function
//! calls, and a no-op state machine.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::error::Error;
use std::fmt::{self, Debug, Display};
use std::io;
use std::ops::{Bound, RangeBounds};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};
use std::time::Duration;

use futures_util::{Stream, StreamExt, TryStreamExt};
use openraft::alias::{
    DefaultEntryOf, EntryOf, LogIdOf, SnapshotMetaOf, SnapshotOf, StoredMembershipOf, VoteOf,
};
use openraft::base::{BoxFuture, BoxStream};
use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{RPCOption, RaftNetworkFactory, RaftNetworkV2};
use openraft::raft::{
    AppendEntriesRequest, AppendResult, SnapshotResponse, VoteRequest, VoteResponse,
};
use openraft::storage::{EntryResponder, IOFlushed, LogState, RaftLogStorage, RaftStateMachine};
use openraft::{Config, EntryPayload, OptionalSend, RaftLogReader, RaftSnapshotBuilder, impls};

const MEMBERS: u64 = 3;

pub type Failure = Box<dyn Error + Send + Sync>;
pub type Member = openraft::Raft<Types, NoState>;

/// A command without content.
#[derive(Clone, Debug)]
pub struct Empty;

impl Display for Empty {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("empty")
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Types;

impl openraft::RaftTypeConfig for Types {
    type D = Empty;
    type R = ();
    type NodeId = u64;
    type Node = ();
    type Term = u64;
    type LeaderId = impls::leader_id_adv::LeaderId<u64, u64>;
    type Vote = impls::Vote<Self::LeaderId>;
    type Membership = impls::Membership<u64, ()>;
    type MembershipEdit = impls::ChangeMembers<u64, ()>;
    type Payload = EntryPayload<Empty, Self::Membership>;
    type Entry = DefaultEntryOf<Self>;
    type Responder<T: Send + 'static> = impls::OneshotResponder<Self, T>;
    type Batch<T: Send + 'static> = impls::InlineBatch<T>;
    type AsyncRuntime = impls::TokioRuntime;
    type ErrorSource = impls::BoxedErrorSource;
}

/// Starts the members, and returns the leader.
pub async fn start(config: Config) -> Result<Member, Failure> {
    let config = Arc::new(config.validate()?);
    let network = Network::default();
    let mut members = BTreeMap::new();
    for id in 0..MEMBERS {
        let log = MemoryLog::default();
        let member =
            Member::new(id, config.clone(), network.clone(), log, NoState::default()).await?;
        members.insert(id, member);
    }
    let first = members[&0].clone();
    if network.0.set(members).is_err() {
        unreachable!("the network is new");
    }
    first
        .initialize((0..MEMBERS).collect::<BTreeSet<_>>())
        .await?;
    first
        .wait(Some(Duration::from_secs(10)))
        .current_leader(0, "the first member leads")
        .await?;
    Ok(first)
}

#[derive(Default)]
struct Entries {
    vote: Option<VoteOf<Types>>,
    purged: Option<LogIdOf<Types>>,
    /// Without gaps, in the order of their indexes.
    kept: VecDeque<EntryOf<Types>>,
}

impl Entries {
    /// The number of retained entries with a smaller index.
    fn before(&self, index: u64) -> usize {
        let first = self.kept.front().map_or(index, |entry| entry.log_id.index);
        (index.saturating_sub(first) as usize).min(self.kept.len())
    }
}

#[derive(Clone, Default)]
pub struct MemoryLog(Arc<Mutex<Entries>>);

impl MemoryLog {
    fn entries(&self) -> MutexGuard<'_, Entries> {
        self.0.lock().unwrap()
    }
}

impl RaftLogReader<Types> for MemoryLog {
    async fn try_get_log_entries<R: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: R,
    ) -> io::Result<Vec<EntryOf<Types>>> {
        let entries = self.entries();
        let from = match range.start_bound() {
            Bound::Included(first) => entries.before(*first),
            Bound::Excluded(last) => entries.before(last + 1),
            Bound::Unbounded => 0,
        };
        let to = match range.end_bound() {
            Bound::Included(last) => entries.before(last + 1),
            Bound::Excluded(next) => entries.before(*next),
            Bound::Unbounded => entries.kept.len(),
        };
        Ok(entries.kept.range(from..to.max(from)).cloned().collect())
    }

    async fn read_vote(&mut self) -> io::Result<Option<VoteOf<Types>>> {
        Ok(self.entries().vote)
    }
}

impl RaftLogStorage<Types> for MemoryLog {
    type LogReader = Self;

    async fn get_log_state(&mut self) -> io::Result<LogState<Types>> {
        let entries = self.entries();
        Ok(LogState {
            last_purged_log_id: entries.purged,
            last_log_id: entries
                .kept
                .back()
                .map(|entry| entry.log_id)
                .or(entries.purged),
        })
    }

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &VoteOf<Types>) -> io::Result<()> {
        self.entries().vote = Some(*vote);
        Ok(())
    }

    async fn append<I>(&mut self, entries: I, written: IOFlushed<Types>) -> io::Result<()>
    where
        I: IntoIterator<Item = EntryOf<Types>> + OptionalSend,
    {
        self.entries().kept.extend(entries);
        written.io_completed(Ok(()));
        Ok(())
    }

    async fn truncate_after(&mut self, last: Option<LogIdOf<Types>>) -> io::Result<()> {
        let mut entries = self.entries();
        let kept = entries.before(last.map_or(0, |id| id.index + 1));
        entries.kept.truncate(kept);
        Ok(())
    }

    async fn purge(&mut self, through: LogIdOf<Types>) -> io::Result<()> {
        let mut entries = self.entries();
        let gone = entries.before(through.index + 1);
        entries.kept.drain(..gone);
        entries.purged = Some(through);
        Ok(())
    }
}

/// Tracks only what Raft requires. Its snapshots are empty.
#[derive(Clone, Default)]
pub struct NoState {
    applied: Option<LogIdOf<Types>>,
    membership: StoredMembershipOf<Types>,
}

impl NoState {
    fn snapshot(&self) -> SnapshotOf<Types, ()> {
        let meta = SnapshotMetaOf::<Types> {
            last_log_id: self.applied,
            last_membership: self.membership.clone(),
        };
        SnapshotOf::<Types, ()> { meta, snapshot: () }
    }
}

impl RaftSnapshotBuilder<Types> for NoState {
    type SnapshotData = ();

    async fn build_snapshot(&mut self) -> io::Result<SnapshotOf<Types, ()>> {
        Ok(self.snapshot())
    }
}

impl RaftStateMachine<Types> for NoState {
    type SnapshotData = ();
    type SnapshotBuilder = Self;

    async fn applied_state(
        &mut self,
    ) -> io::Result<(Option<LogIdOf<Types>>, StoredMembershipOf<Types>)> {
        Ok((self.applied, self.membership.clone()))
    }

    async fn apply<S>(&mut self, mut entries: S) -> io::Result<()>
    where
        S: Stream<Item = io::Result<EntryResponder<Types>>> + Unpin + OptionalSend,
    {
        while let Some((entry, caller)) = entries.try_next().await? {
            self.applied = Some(entry.log_id);
            if let EntryPayload::Membership(members) = entry.payload {
                self.membership = StoredMembershipOf::<Types>::new(self.applied, members);
            }
            if let Some(caller) = caller {
                caller.send(());
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> Self {
        self.clone()
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMetaOf<Types>, _: ()) -> io::Result<()> {
        self.applied = meta.last_log_id;
        self.membership = meta.last_membership.clone();
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<SnapshotOf<Types, ()>>> {
        Ok(self.applied.map(|_| self.snapshot()))
    }
}

/// All members, once they have been started.
#[derive(Clone, Default)]
struct Network(Arc<OnceLock<BTreeMap<u64, Member>>>);

impl RaftNetworkFactory<Types> for Network {
    type Network = Calls;

    async fn new_client(&mut self, target: u64, _: &()) -> Calls {
        Calls {
            network: self.clone(),
            target,
        }
    }
}

/// Sends messages to one member by calling it.
struct Calls {
    network: Network,
    target: u64,
}

impl Calls {
    fn target(&self) -> Result<&Member, Unreachable<Types>> {
        let members = self.network.0.get();
        members
            .and_then(|members| members.get(&self.target))
            .ok_or_else(|| Unreachable::from_string("this member has not been started"))
    }
}

fn stopped(reason: impl Error + 'static) -> Unreachable<Types> {
    Unreachable::new(&reason)
}

impl RaftNetworkV2<Types> for Calls {
    type SnapshotData = ();

    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> Result<AppendResult<Types>, RPCError<Types>> {
        Ok(self
            .target()?
            .append_entries(request)
            .await
            .map_err(stopped)?)
    }

    fn stream_append<'s, S>(
        &'s mut self,
        requests: S,
        _: RPCOption,
    ) -> BoxFuture<
        's,
        Result<BoxStream<'s, Result<AppendResult<Types>, RPCError<Types>>>, RPCError<Types>>,
    >
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + OptionalSend + Unpin + 'static,
    {
        Box::pin(async move {
            let responses = self.target()?.stream_append(requests);
            let responses = responses.map(|each| each.map_err(|reason| stopped(reason).into()));
            Ok::<BoxStream<'s, _>, _>(Box::pin(responses))
        })
    }

    async fn vote(
        &mut self,
        request: VoteRequest<Types>,
        _: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        Ok(self.target()?.vote(request).await.map_err(stopped)?)
    }

    async fn full_snapshot(
        &mut self,
        vote: VoteOf<Types>,
        snapshot: SnapshotOf<Types, ()>,
        _: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        _: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        Ok(self
            .target()?
            .install_full_snapshot(vote, snapshot)
            .await
            .map_err(stopped)?)
    }
}
