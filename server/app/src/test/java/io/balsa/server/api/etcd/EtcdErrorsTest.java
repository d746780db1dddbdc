package io.balsa.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.model.Problem;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EtcdErrorsTest {
    /// Clients compare the whole text, so it cannot say which quota is exhausted.
    @ParameterizedTest
    @EnumSource
    void keepsTheMessageOfEveryStoreError(Problem problem) {
        var isFull = problem.category() == Problem.Category.STORE_FULL;

        assertThat(EtcdErrors.of(problem).getDescription())
                .isEqualTo(
                        "etcdserver: "
                                + (isFull ? "mvcc: database space exceeded" : problem.message()));
    }
}
