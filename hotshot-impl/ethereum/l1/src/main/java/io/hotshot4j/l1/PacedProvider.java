package io.hotshot4j.l1;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Provider} that caches L1's answers. While nothing goes wrong, it reuses them until L1
 * finalizes another block, so most polls check and sign without a request. Not thread-safe.
 */
final class PacedProvider implements Provider {
  private static final Duration COUNT_AGE = Duration.ofMinutes(1);
  private static final Duration MAX_AGE = Duration.ofMinutes(30);

  /**
   * The number of cached L1 blocks above which the cache is cleared. The limit is needed because
   * faulty members can make this node read any number of blocks by signing batches for them.
   */
  private static final int MAX_BLOCKS = 64;

  private record Range(long first, long until) {}

  private final L1Client l1;
  private final RpcProvider rpc;
  private final boolean isPaced;
  private final Map<Long, L1Block> blocks = new HashMap<>();
  private final Set<Range> withoutMessages = new HashSet<>();
  private @Nullable Rpc source;
  private @Nullable Terms terms;
  private boolean areTermsRepeated;
  private @Nullable Long confirmed;
  private @Nullable Long count;
  private long countedNanos;
  private long forgottenNanos;
  private long finalized;
  private boolean asksForFinality;

  /**
   * Creates a provider. If {@code isPaced} is false, no answer is cached from one poll to the next.
   */
  PacedProvider(L1Client l1, EthereumAddress inbox, boolean isPaced) {
    this.l1 = l1;
    this.rpc = new RpcProvider(l1, inbox);
    this.isPaced = isPaced;
  }

  @Override
  public <T> T poll(boolean isQuiet, long named, Poll<T> poll) throws IOException {
    return l1.fromOne(provider -> {
      boolean isNew = source != null && !provider.equals(source);
      source = provider;
      boolean forgets = isNew || !isPaced || !isQuiet || hasPassed(MAX_AGE, forgottenNanos);
      if (forgets) {
        forgottenNanos = l1.scheduler().nanoTime();
        terms = null;
        forgetQueue();
      }
      asksForFinality = forgets || named > finalized || l1.pace().equals(L1Client.FASTEST_PACE);
      return poll.read(isNew);
    });
  }

  private void forgetQueue() {
    blocks.clear();
    withoutMessages.clear();
    confirmed = null;
    count = null;
  }

  private boolean hasPassed(Duration time, long sinceNanos) {
    return l1.scheduler().nanoTime() - sinceNanos >= time.toNanos();
  }

  /**
   * Returns the inbox contract's immutable settings. They are cached only after two equal answers,
   * so that one false answer is not kept.
   */
  @Override
  public Terms terms() throws IOException {
    if (terms == null || !areTermsRepeated) {
      Terms read = rpc.terms();
      areTermsRepeated = read.equals(terms);
      terms = read;
    }
    return terms;
  }

  @Override
  public long finalized() throws IOException {
    long now = asksForFinality ? l1.readFinalized() : l1.finalized();
    if (now != finalized || blocks.size() > MAX_BLOCKS) {
      forgetQueue();
    }
    finalized = now;
    return now;
  }

  @Override
  public L1Block block(long number) throws IOException {
    L1Block block = blocks.get(number);
    if (block == null) {
      block = rpc.block(number);
      blocks.put(number, block);
    }
    return block;
  }

  @Override
  public List<L1Message> read(long first, long until) throws IOException {
    Range range = new Range(first, until);
    List<L1Message> messages = withoutMessages.contains(range) ? List.of() : rpc.read(first, until);
    if (messages.isEmpty()) {
      withoutMessages.add(range);
    }
    return messages;
  }

  @Override
  public long count() throws IOException {
    if (count == null || hasPassed(COUNT_AGE, countedNanos)) {
      long sent = rpc.queue().count();
      // Drop cached empty answers that the count contradicts: they may have been false.
      withoutMessages.removeIf(range -> range.first() < sent);
      countedNanos = l1.scheduler().nanoTime();
      count = sent;
    }
    return count;
  }

  @Override
  public long confirmed() throws IOException {
    if (confirmed == null) {
      confirmed = rpc.queue().next();
    }
    return confirmed;
  }
}
