package io.balsa.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.model.Problem;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EtcdErrorsTest {
    /// Clients compare the whole text.
    @ParameterizedTest
    @EnumSource
    void keepsTheMessageOfEveryStoreError(Problem problem) {
        assertThat(EtcdErrors.of(problem).getDescription())
                .isEqualTo("etcdserver: " + problem.message());
    }
}
