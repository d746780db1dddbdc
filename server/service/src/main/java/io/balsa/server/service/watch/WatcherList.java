package io.balsa.server.service.watch;

import io.balsa.server.service.watch.JobStack.Job;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/// The watches of a group that have the same keys: an intrusive linked list, to save memory.
final class WatcherList {
    private @Nullable Watcher first;
    private int size;
    private int withPrevious;

    void add(Watcher watcher) {
        watcher.following = first;
        if (first != null) {
            first.preceding = watcher;
        }
        first = watcher;
        size++;
        withPrevious += watcher.options().previous() ? 1 : 0;
    }

    void remove(Watcher watcher) {
        if (watcher.preceding == null) {
            first = watcher.following;
        } else {
            watcher.preceding.following = watcher.following;
        }
        if (watcher.following != null) {
            watcher.following.preceding = watcher.preceding;
        }
        watcher.following = null;
        watcher.preceding = null;
        size--;
        withPrevious -= watcher.options().previous() ? 1 : 0;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return first == null;
    }

    boolean wantsPrevious() {
        return withPrevious > 0;
    }

    @Nullable Watcher first() {
        return first;
    }

    /// A job that calls `action` for one watch in each step. The action may remove that watch.
    Job forEach(Consumer<Watcher> action) {
        return new Job() {
            private @Nullable Watcher next = first;

            @Override
            public boolean step() {
                var watcher = next;
                if (watcher != null) {
                    next = watcher.following;
                    action.accept(watcher);
                }
                return next != null;
            }
        };
    }
}
