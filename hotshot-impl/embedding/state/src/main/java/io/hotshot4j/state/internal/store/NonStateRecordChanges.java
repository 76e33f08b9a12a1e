package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.Bytes;
import java.util.List;
import java.util.Map;

/** Changes to records that are not part of the state. Their ids are below -2^61. */
public record NonStateRecordChanges(List<Range> removed, Map<Long, Bytes> added) {
  static final NonStateRecordChanges NONE = new NonStateRecordChanges(List.of(), Map.of());
}
