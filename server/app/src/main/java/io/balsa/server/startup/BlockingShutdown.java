package io.balsa.server.startup;

import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.server.service.member.ShutdownSteps;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// Runs a whole shutdown on the calling thread.
///
/// @param release closes everything but the client ports and the member
record BlockingShutdown(OpenResources clientPorts, Runnable release) implements ShutdownSteps {
    private static final Logger LOG = LoggerFactory.getLogger(BlockingShutdown.class);

    @Override
    public void await(CompletableFuture<?> step, Runnable next) {
        try {
            step.get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException unexpected) {
            LOG.warn("a step of the shutdown failed", unexpected);
        }
        next.run();
    }

    @Override
    public void closePorts(Runnable next) {
        clientPorts.close();
        next.run();
    }

    @Override
    public void releaseResources() {
        release.run();
    }
}
