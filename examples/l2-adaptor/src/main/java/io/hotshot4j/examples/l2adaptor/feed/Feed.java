package io.hotshot4j.examples.l2adaptor.feed;

import io.hotshot4j.adaptor.internal.Follower;
import io.hotshot4j.adaptor.internal.Namespace;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.Derivation;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import io.hotshot4j.examples.l2adaptor.chain.Message;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds a rollup node the transactions that HotShot has ordered for it, starting after the node's
 * current position, and submits heartbeats. Runs on its own two threads until it is closed.
 */
public final class Feed implements Progress, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Feed.class);
  private static final Duration NODE_CHECK = Duration.ofMillis(500);

  /** How long to wait for old blocks before concluding that HotShot's nodes have pruned them. */
  private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(20);

  private final HotShotClient hotshot;
  private final RollupId id;
  private final Rules rules;
  private final RollupNode node;
  private final Optional<Terms> opening;
  private final HeartbeatTimer timer = new HeartbeatTimer(System.nanoTime());
  private final Follower follower;
  private final List<Runnable> headListeners = new CopyOnWriteArrayList<>();

  private volatile @Nullable FeedListener listener;

  private volatile Optional<Stage> stage = Optional.empty();
  private volatile boolean activating;
  private volatile long head;

  // Only the feeding thread uses these.
  private final RulesOneRange rulesOne;
  private long checkedAt;
  private boolean warnedOfUpgrade;

  /**
   * Creates a feed.
   *
   * @param opening the terms with which {@link #activate} activates a new rollup, if it may
   */
  public Feed(
      HotShotClient hotshot, RollupId id, Rules rules, RollupNode node, Optional<Terms> opening) {
    this(hotshot, id, rules, node, opening, Optional.empty());
  }

  /** Creates a feed that remembers in a directory how far a rollup is under rules 1. */
  public Feed(
      HotShotClient hotshot,
      RollupId id,
      Rules rules,
      RollupNode node,
      Optional<Terms> opening,
      Optional<Path> storage) {
    this.rulesOne = new RulesOneRange(storage, id);
    this.hotshot = hotshot;
    this.id = id;
    this.rules = rules;
    this.node = node;
    this.opening = opening;
    this.follower =
        new Follower(
            Namespace.of(hotshot, id.namespace()), Scheduler.SYSTEM, this::round, this::tick);
  }

  /**
   * Starts feeding. Call at most once.
   *
   * @throws IllegalArgumentException with a message for the operator if the node is set up wrongly
   */
  public void start(FeedListener listener) {
    if (node instanceof BlockNode blocks) {
      blocks.requireSetup(id.chainId());
    }
    this.listener = listener;
    follower.start();
  }

  @Override
  public String problem() {
    return follower.problem(stage.isPresent());
  }

  @Override
  public Optional<Stage> stage() {
    return stage;
  }

  @Override
  public long reached() {
    return follower.reached();
  }

  @Override
  public long networkHeight() {
    return follower.networkHeight();
  }

  @Override
  public long head() {
    return head;
  }

  @Override
  public long lastBlockBelow(long height) throws IOException {
    if (node instanceof BlockNode blocks) {
      return blocks.lastBlockBelow(height);
    }
    throw new IOException("this rollup node does not report the positions of its blocks");
  }

  @Override
  public boolean activate() {
    activating = opening.isPresent() && !stage.map(Stage::used).orElse(false);
    return activating;
  }

  @Override
  public void onHead(Runnable listener) {
    headListeners.add(listener);
  }

  /** Feeds the node from its position until it loses blocks. */
  private void round() throws InterruptedException {
    stage = Optional.empty();
    follower.reached(0);
    ChainBuilder builder = new ChainBuilder(node, id.chainId(), new Reporter());
    try {
      Position last = persist(builder, builder::check);
      LOG.info("feeding the rollup node from height {}", new BlockHeight(last.height()));
      Optional<Tip.Start> start =
          node instanceof BlockNode blocks ? blocks.tip().start() : Optional.empty();
      if (start.isPresent()) {
        follow(builder, last.height(), Stage.active(start.get().activation()), true);
      } else {
        recover(builder, last.height());
      }
    } catch (IOException _) {
      LOG.warn(
          "the rollup node has lost blocks; feeding it again. This is expected if it was"
              + " restarted or rewound");
    }
  }

  /**
   * Goes on with a node that records no activation. The earlier blocks tell which rules apply, and
   * whether an older adaptor has fed the node past an activation.
   */
  private void recover(ChainBuilder builder, long height) throws IOException, InterruptedException {
    long from = Math.max(height, id.firstHeight());
    OptionalLong known = rulesOne.atMost(from);
    long first = known.orElse(id.firstHeight());
    Derivation derivation = new Derivation(id, rules, known.isPresent() ? Stage.USED : Stage.NEW);
    boolean verified = true;
    long heardAt = System.nanoTime();
    try (NamespaceStream stream = hotshot.stream(id.namespace(), first)) {
      for (long next = first; next < from; watch(builder)) {
        Optional<NamespaceBlocks> blocks = stream.next(NODE_CHECK);
        if (blocks.isPresent()) {
          next = blocks.get().until();
          heardAt = System.nanoTime();
          // Once the rollup is used, only activations matter. Recovering senders is expensive.
          boolean isNew = derivation.stage().equals(Stage.NEW);
          execute(
              builder,
              derivation,
              blocks.get().transactions().stream()
                  .filter(it -> it.height() < from && (isNew || Message.isOne(it.payload())))
                  .toList());
        } else if (node instanceof BlockNode
            && System.nanoTime() - heardAt > HISTORY_TIMEOUT.toNanos()
            && follower.responding()) {
          LOG.info("HotShot's nodes do not serve height {}; going on under rules 1", next);
          derivation = new Derivation(id, rules, Stage.USED);
          verified = false;
          break;
        }
      }
    }
    if (verified) {
      rulesOne.add(derivation, from);
    }
    follow(builder, from, derivation.stage(), verified && derivation.unverifiedUpgrade().isEmpty());
  }

  /** Feeds from a height on. The stage is recorded for later starts only if it is certain. */
  private void follow(ChainBuilder builder, long from, Stage before, boolean certain)
      throws IOException, InterruptedException {
    Derivation derivation = new Derivation(id, rules, before);
    FeedListener told = Objects.requireNonNull(listener);
    follower.follow(
        from,
        blocks -> {
          if (blocks.isPresent()) {
            execute(builder, derivation, blocks.get().transactions());
            publish(derivation.stage(), blocks.get().until());
            told.reached(blocks.get().until());
          } else {
            publish(derivation.stage(), follower.reached());
          }
          if (certain) {
            rulesOne.add(derivation, follower.reached());
          }
          watch(builder);
        });
  }

  private void execute(ChainBuilder builder, Derivation derivation, List<OrderedTransaction> blocks)
      throws IOException, InterruptedException {

    for (Inputs inputs : derivation.read(blocks)) {
      persist(
          builder,
          () -> {
            builder.execute(inputs);
            return inputs;
          });
      timer.executed(inputs, System.nanoTime());
    }
    if (derivation.unverifiedUpgrade().isPresent() && !warnedOfUpgrade) {
      LOG.warn(
          "ignoring an upgrade to rules 2 for contract {}; if that is this rollup's"
              + " contract, restart the adaptor with --rollup-address, and the rollup node"
              + " without its state. Otherwise do nothing: anyone can submit an upgrade",
          derivation.unverifiedUpgrade().get());
      warnedOfUpgrade = true;
    }
  }

  /** The stage comes first, so that it is never older than a height that was read before it. */
  private void publish(Stage now, long until) {
    if (stage.isPresent() || follower.caughtUp(until)) {
      stage = Optional.of(now);
    }
    follower.reached(until);
  }

  /** Notices a restarted node although there is nothing to execute. */
  private void watch(ChainBuilder builder) throws IOException, InterruptedException {
    if (System.nanoTime() - checkedAt >= NODE_CHECK.toNanos()) {
      persist(builder, builder::check);
    }
  }

  /**
   * Repeats a call until it succeeds.
   *
   * @throws IOException only if the node has lost blocks
   */
  private <T> T persist(ChainBuilder builder, Follower.NodeCall<T> call)
      throws IOException, InterruptedException {
    T result = follower.persist(call, builder::rewound);
    checkedAt = System.nanoTime();
    return result;
  }

  private void tick() {
    due().ifPresent(message -> hotshot.submit(id.namespace(), message.encoded()));
  }

  private Optional<Message> due() {
    Optional<Stage> now = stage;
    if (now.isEmpty() || !problem().isEmpty()) {
      return Optional.empty();
    }
    if (activating && now.get().equals(Stage.NEW)) {
      return opening.flatMap(terms -> timer.activation(terms, System.nanoTime()));
    }
    return now.get()
        .activation()
        .filter(_ -> node instanceof BlockNode)
        .flatMap(since -> timer.heartbeat(since.terms(), System.nanoTime()));
  }

  private final class Reporter implements ChainBuilder.Observer {
    @Override
    public void head(long number) {
      if (head != number) {
        head = number;
        headListeners.forEach(Runnable::run);
      }
    }

    @Override
    public void ordered(SignedTransaction transaction, Optional<Skip> skipped) {
      Objects.requireNonNull(listener).ordered(transaction, skipped);
    }
  }

  @Override
  public void close() {
    follower.close();
  }
}
