package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.Backend;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A memory backend that fails on demand, and can be copied as it was some updates ago. */
final class FaultyBackend implements StateBackend {
  private final StateBackend records = Backend.memory();
  private final List<Update> updates = new ArrayList<>();
  private final Consumer<Event> count;
  private @Nullable Event due;
  private boolean hasFailed;

  FaultyBackend(Consumer<Event> count) {
    this.count = count;
  }

  /** Returns a healthy copy without the last updates. */
  FaultyBackend without(int lost) {
    FaultyBackend copy = new FaultyBackend(count);
    try {
      for (Update update : updates.subList(0, Math.max(0, updates.size() - lost))) {
        copy.write(update);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return copy;
  }

  /** Makes the next call that can fail in this way do so. */
  void failOnce(@Nullable Event how) {
    due = how;
  }

  boolean hasFailed() {
    return hasFailed;
  }

  private void mayFail(Event how) throws IOException {
    if (due == how) {
      due = null;
      hasFailed = true;
      count.accept(how);
      throw new IOException(how.name());
    }
  }

  @Override
  public Optional<Bytes> head() throws IOException {
    return records.head();
  }

  @Override
  public Map<Long, Bytes> read(List<Long> ids) throws IOException {
    mayFail(Event.BACKEND_READ_FAILED);
    return records.read(ids);
  }

  @Override
  public void write(Update update) throws IOException {
    mayFail(Event.BACKEND_WRITE_FAILED);
    records.write(update);
    updates.add(update);
    mayFail(Event.BACKEND_ACKNOWLEDGEMENT_LOST);
  }

  @Override
  public String toString() {
    return "the simulated backend";
  }
}
