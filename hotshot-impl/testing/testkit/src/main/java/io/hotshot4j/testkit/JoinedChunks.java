package io.hotshot4j.testkit;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Presents a streaming application as one whose snapshot is all its chunks, each after its length.
 * Like a node, it restores only chunks that the verifier has accepted.
 */
record JoinedChunks(StreamingSnapshotApplication target) implements InvocationHandler {
  static SnapshotApplication wrap(StreamingSnapshotApplication target) {
    Class<SnapshotApplication> type = SnapshotApplication.class;
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(), new Class<?>[] {type}, new JoinedChunks(target)));
  }

  static StreamingSnapshotApplication unwrap(Application wrapped) {
    return ((JoinedChunks) Proxy.getInvocationHandler(wrapped)).target;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      return switch (method.getName()) {
        case "snapshot" ->
            CompletableFuture.completedStage(
                join(target.openSnapshot((DecidedBlock) arguments[0])));
        case "canSnapshot" -> true;
        case "checkSnapshot" -> CompletableFuture.allOf(); // Restoring runs the verifier.
        case "snapshotCommitment" -> commitment((Block) arguments[0], (Bytes) arguments[1]);
        case "restore" -> restore((Block) arguments[0], split((Bytes) arguments[1]));
        default -> method.invoke(target, arguments);
      };
    } catch (IOException | DecodeException e) {
      return CompletableFuture.failedStage(e);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /** Reads and closes a snapshot. */
  static Bytes join(SnapshotChunks chunks) throws IOException {
    try (chunks) {
      CanonicalWriter writer = new CanonicalWriter(1024);
      for (Optional<Bytes> next = chunks.next(); next.isPresent(); next = chunks.next()) {
        writer.bytes(next.get());
      }
      return writer.toBytes();
    }
  }

  static List<Bytes> split(Bytes joined) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(joined);
    List<Bytes> chunks = new ArrayList<>();
    do {
      chunks.add(reader.bytes(StreamingSnapshotApplication.MAX_CHUNK_BYTES, "length of a chunk"));
    } while (reader.remaining() > 0);
    if (chunks.contains(Bytes.EMPTY)) {
      throw new DecodeException("a chunk is empty");
    }
    return chunks;
  }

  /** Returns the header's commitment if the verifier accepts the chunks, and otherwise empty. */
  private Optional<Hash> commitment(Block at, Bytes joined) {
    try {
      var _ = verified(at, split(joined));
      return Optional.of(at.header().stateCommitment());
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }

  private CompletionStage<Hash> restore(Block at, List<Bytes> chunks) throws DecodeException {
    Queue<Bytes> verified = verified(at, chunks);
    return target
        .restore(at, () -> Optional.ofNullable(verified.poll()))
        .thenApply(_ -> at.header().stateCommitment());
  }

  private Queue<Bytes> verified(Block at, List<Bytes> chunks) throws DecodeException {
    SnapshotVerifier verifier = target.snapshotVerifier(at.header().stateCommitment());
    Queue<Bytes> verified = new ArrayDeque<>();
    for (Bytes chunk : chunks) {
      verified.add(chunk);
      if (verifier.accept(chunk)) {
        return verified;
      }
    }
    throw new DecodeException("the verifier expects more chunks");
  }
}
