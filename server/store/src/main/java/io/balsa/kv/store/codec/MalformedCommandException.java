package io.balsa.kv.store.codec;

import io.balsa.kv.store.model.Problem;

/// The bytes are not a command that this version can decode.
public final class MalformedCommandException extends Exception {
    private static final long serialVersionUID = 1;

    private final Problem problem;

    MalformedCommandException(Problem problem) {
        super(problem.message(), null, false, false);
        this.problem = problem;
    }

    public Problem problem() {
        return problem;
    }
}
