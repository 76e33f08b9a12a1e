package io.hotshot4j.state.internal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import org.junit.jupiter.api.Test;

class BackendHeadRecordTest {
  @Test
  void anEmptyKeyIsDamage() {
    Bytes head = Checksum.seal(new CanonicalWriter(64).u8(1).hash(Hash.ZERO).bytes(Bytes.EMPTY));
    DecodeException refusal =
        assertThrows(DecodeException.class, () -> BackendHeadRecord.decode(head, _ -> fail()));
    assertEquals("its key is empty", refusal.getMessage());
  }
}
