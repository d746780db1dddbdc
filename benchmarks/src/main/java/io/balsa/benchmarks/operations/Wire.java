package io.balsa.benchmarks.operations;

import com.google.protobuf.Message;

import io.grpc.MethodDescriptor;

import java.util.function.Predicate;

/// Carries the messages of etcd's API to one member. Its calls block. Thread-safe.
interface Wire extends AutoCloseable {
    <Q extends Message, R extends Message> R call(MethodDescriptor<Q, R> method, Q request);

    /// Reads the responses of a stream until it ends, or `wantsMore` returns false.
    <Q extends Message, R extends Message> void stream(
            MethodDescriptor<Q, R> method, Q request, Predicate<R> wantsMore);

    @Override
    void close();
}
