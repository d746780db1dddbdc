package io.balsa.kv.store.files;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;

import org.junit.jupiter.api.Test;

import java.io.IOException;

class ChangeRecordsTest {
    /// Its value might be compressed.
    @Test
    void aRecordWithAnUnknownFlagIsNeitherReadNorTakenForDamage() {
        var records = new ChangeRecords();
        records.add(KeyValue.deleted(Bytes.of("key"), 2));
        var bytes =
                records.bytes().put(ChangeFormat.HEADER_BYTES, (byte) (2 * ChangeFormat.IS_GAP));
        ChangeFormat.seal(bytes, 0, bytes.getInt(0), 0);

        assertThatThrownBy(() -> ChangeRecords.read(bytes))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining("newer version");
    }
}
