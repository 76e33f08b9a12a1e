package io.hotshot4j.client;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.light.RangeProof;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A verified stream of the messages that a chain has delivered from its inbox contract on L1. It is
 * complete, ordered and free of duplicates, even across node failovers. Store {@link
 * L1Blocks#until} together with the results of processing the messages, and resume from it after a
 * restart.
 *
 * <p>One thread at a time may wait for blocks. Any thread may close the stream, which ends the
 * wait.
 */
public final class L1MessageStream implements AutoCloseable {
  private final NamespaceStream entries;
  private final L1Sequence sequence;
  private @Nullable ClientException broken;

  L1MessageStream(NamespaceStream entries, long from) {
    this.entries = entries;
    this.sequence = new L1Sequence(from, entries.hasDaCommittee());
  }

  /**
   * Returns the next blocks, waiting for them if necessary.
   *
   * @throws IllegalStateException if the stream or its client is closed, before or during the wait
   * @throws UpgradeRequiredException if the next block uses an unknown protocol version
   * @throws ClientException if a final block breaks the rules for L1 messages. The stream has
   *     returned all earlier blocks by then, and cannot continue.
   */
  public L1Blocks next() throws InterruptedException {
    while (true) {
      Optional<L1Blocks> blocks = next(Duration.ofHours(1));
      if (blocks.isPresent()) {
        return blocks.get();
      }
    }
  }

  /** Like {@link #next()}, but returns empty if no blocks arrive within the given time. */
  public Optional<L1Blocks> next(Duration timeout) throws InterruptedException {
    if (broken != null) {
      throw broken;
    }
    return entries.nextBatch(timeout).map(this::messages);
  }

  private L1Blocks messages(NodeConnection.Batch batch) {
    List<OrderedL1Message> messages = new ArrayList<>();
    long from = batch.blocks().from();
    long until = from;
    try {
      for (RangeProof.Content content : batch.contents()) {
        messages.addAll(sequence.add(content));
        until++;
      }
    } catch (DecodeException e) {
      entries.close();
      String problem = "block %d is final, but breaks the rules for L1 messages: %s";
      broken = new ClientException(batch.node(), problem.formatted(until, e.getMessage()), e);
      if (until == from) {
        throw broken;
      }
    }
    return new L1Blocks(from, until, messages, sequence.position());
  }

  @Override
  public void close() {
    entries.close();
  }
}
