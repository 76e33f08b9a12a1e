package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Reads records, whether or not they have reached the backend. Any thread. */
public interface StateRecordReader {
  /** Returns the existing records with these ids, of which there may be at most 32. */
  Map<Long, Bytes> read(List<Long> ids) throws IOException;
}
