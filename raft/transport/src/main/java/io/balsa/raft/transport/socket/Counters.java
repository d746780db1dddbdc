package io.balsa.raft.transport.socket;

import io.balsa.raft.node.metrics.Histogram;
import io.balsa.raft.transport.TransportStatistics;

import java.util.concurrent.atomic.LongAdder;

/// Counts what [TransportStatistics] reports.
final class Counters {
    final LongAdder framesSent = new LongAdder();
    final LongAdder messagesSent = new LongAdder();
    final LongAdder bytesSent = new LongAdder();
    final LongAdder messagesDropped = new LongAdder();
    final LongAdder framesReceived = new LongAdder();
    final LongAdder messagesReceived = new LongAdder();
    final LongAdder bytesReceived = new LongAdder();
    final LongAdder framesRejected = new LongAdder();
    final LongAdder connectionsLost = new LongAdder();
    final LongAdder handshakesRejected = new LongAdder();
    final LongAdder connectionsRejected = new LongAdder();
    final Histogram.Recorder roundTrips = new Histogram.Recorder();

    TransportStatistics statistics() {
        return new TransportStatistics(
                new TransportStatistics.Sent(
                        framesSent.sum(),
                        messagesSent.sum(),
                        bytesSent.sum(),
                        messagesDropped.sum()),
                new TransportStatistics.Received(
                        framesReceived.sum(),
                        messagesReceived.sum(),
                        bytesReceived.sum(),
                        framesRejected.sum()),
                new TransportStatistics.Connections(
                        connectionsLost.sum(), handshakesRejected.sum(), connectionsRejected.sum()),
                roundTrips.histogram());
    }
}
