//! OpenRaft's side of `benchmarks/run in-process`. Speaks the line protocol of `LibraryComparison`:
//! each input line requests one turn, whose results it prints. Exits at the end of its input.

mod group;

use std::io::{self, BufRead};
use std::time::{Duration, Instant};

use group::{Empty, Failure, Member};
use openraft::Config;
use rustix::time::{ClockId, clock_gettime};
use tokio::runtime::Runtime;

fn main() -> Result<(), Failure> {
    let members = Runtime::new()?;
    let callers = Runtime::new()?;
    println!(
        "OpenRaft 0.10, in-memory log, function calls, no-op state machine; nothing is durable; \
         100 ms heartbeats, 3 to 6 s election timeout"
    );
    let leader = members.block_on(group::start(config()))?;
    println!("ready");
    for line in io::stdin().lock().lines() {
        let line = line?;
        let mut numbers = line.split(' ').map(str::parse::<u64>);
        let (Some(clients), Some(nanos)) = (numbers.next(), numbers.next()) else {
            return Err(format!("no number of clients and time: {line}").into());
        };
        let (clients, time) = (clients?, Duration::from_nanos(nanos?));
        // On the members' threads, one client has lower latency, but many have less throughput.
        let runtime = if clients == 1 { &members } else { &callers };
        println!("{}", runtime.block_on(turn(&leader, clients, time))?);
    }
    Ok(())
}

/// Balsa's timeouts, and the batch sizes of OpenRaft's own benchmark.
fn config() -> Config {
    Config {
        heartbeat_interval: 100,
        election_timeout_min: 3_000,
        election_timeout_max: 6_000,
        max_payload_entries: 1024,
        purge_batch_size: 1024,
        ..Config::default()
    }
}

/// Keeps one proposal per client in flight. Returns the line that `Measurement` parses: proposals/s,
/// p50 and p99 latency and CPU time per proposal in µs, allocation (unknown) and fsyncs (none).
async fn turn(leader: &Member, clients: u64, time: Duration) -> Result<String, Failure> {
    let cpu_before = cpu_time()?;
    let begin = Instant::now();
    let callers: Vec<_> = (0..clients)
        .map(|_| tokio::spawn(propose_until(leader.clone(), begin + time)))
        .collect();
    let mut latencies = Vec::new();
    for caller in callers {
        latencies.push(caller.await??);
    }
    let seconds = begin.elapsed().as_secs_f64();
    let cpu = cpu_time()? - cpu_before;

    let mut nanos = latencies.concat();
    let count = nanos.len();
    let mut micros_at = |percent: usize| {
        let (_, nanos, _) = nanos.select_nth_unstable(count * percent / 100);
        *nanos as f64 / 1e3
    };
    Ok(format!(
        "{} {} {} {} -1 0",
        count as f64 / seconds,
        micros_at(50),
        micros_at(99),
        cpu.as_secs_f64() * 1e6 / count as f64,
    ))
}

/// Returns how long each proposal of one client took, in nanoseconds.
async fn propose_until(leader: Member, deadline: Instant) -> Result<Vec<u64>, Failure> {
    let mut nanos = Vec::new();
    let mut sent = Instant::now();
    while sent < deadline {
        leader.client_write(Empty).await?;
        let received = Instant::now();
        nanos.push((received - sent).as_nanos() as u64);
        sent = received;
    }
    Ok(nanos)
}

fn cpu_time() -> Result<Duration, Failure> {
    Ok(clock_gettime(ClockId::ProcessCPUTime).try_into()?)
}
