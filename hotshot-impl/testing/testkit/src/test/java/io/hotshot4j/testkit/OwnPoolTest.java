package io.hotshot4j.testkit;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Nested;

/** A correct application that builds only from its own pool passes every application kit. */
class OwnPoolTest {
  /** Counts transactions, and names one member with that stake. */
  private static class Counter implements Application {
    final Set<Transaction> pool = new LinkedHashSet<>();
    long count;
    BlockHeight height = BlockHeight.GENESIS;

    static Hash hash(Bytes state) {
      return state.equals(Bytes.ofLong(0)) ? Hash.ZERO : new CanonicalWriter(8).raw(state).sha256();
    }

    private long count(StateRef state) {
      return state.reference() instanceof Long undecided ? undecided : count;
    }

    private StateRef after(StateRef parent, Payload payload) {
      long next = count(parent) + payload.transactions().size();
      return new StateRef(hash(Bytes.ofLong(next)), next);
    }

    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      return height;
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
      Payload payload = Payload.of(context.fit(stamp.withoutUndecided(pool)));
      return completedStage(BlockDraft.of(payload, after(context.parentState(), payload)));
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return completedStage(Verdict.accept(after(block.parentState(), block.payload())));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      if (block.height().isAfter(height)) {
        count += block.transactions().size();
        height = block.height();
      }
      block.transactions().forEach(pool::remove);
      return completedStage(null);
    }

    @Override
    public Optional<Committee> committee(StateRef after) {
      var member = new Member(new PublicKey(Bytes.ofUtf8("key")), 1 + count(after));
      return Optional.of(Committee.of(List.of(member)));
    }

    void install(Block at, Bytes state) {
      count = state.toLong();
      height = at.height();
    }
  }

  private static final class WithSnapshots extends Counter implements SnapshotApplication {
    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      return completedStage(Bytes.ofLong(count));
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(hash(snapshot));
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      if (hash(snapshot).equals(at.header().stateCommitment())) {
        install(at, snapshot);
      }
      return completedStage(hash(snapshot));
    }
  }

  private static final class WithChunks extends Counter implements StreamingSnapshotApplication {
    @Override
    public SnapshotChunks openSnapshot(DecidedBlock at) {
      Queue<Bytes> chunks = new ArrayDeque<>(List.of(Bytes.ofLong(count)));
      return () -> Optional.ofNullable(chunks.poll());
    }

    @Override
    public SnapshotVerifier snapshotVerifier(Hash commitment) {
      return chunk -> {
        if (!hash(chunk).equals(commitment)) {
          throw new DecodeException("wrong chunk");
        }
        return true;
      };
    }

    @Override
    public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
      try {
        install(at, chunks.next().orElseThrow());
        return completedStage(null);
      } catch (IOException e) {
        return CompletableFuture.failedStage(e);
      }
    }
  }

  private static boolean submit(Application application, List<Transaction> transactions) {
    ((Counter) application).pool.addAll(transactions);
    return true;
  }

  @Nested
  class Rules extends ApplicationTck {
    @Override
    protected Application application() {
      return new Counter();
    }

    @Override
    protected boolean submitToOwnPool(Application application, List<Transaction> transactions) {
      return submit(application, transactions);
    }
  }

  @Nested
  class Committees extends CommitteeTck {
    @Override
    protected Application application() {
      return new Counter();
    }

    @Override
    protected List<Transaction> change(int number, Genesis genesis) {
      return List.of(Transaction.ofUtf8("change " + number));
    }

    @Override
    protected boolean submitToOwnPool(Application application, List<Transaction> transactions) {
      return submit(application, transactions);
    }
  }

  @Nested
  class Snapshots extends SnapshotApplicationTck {
    @Override
    protected SnapshotApplication application() {
      return new WithSnapshots();
    }

    @Override
    protected Object state(Application application) {
      return ((Counter) application).count;
    }

    @Override
    protected boolean submitToOwnPool(Application application, List<Transaction> transactions) {
      return submit(application, transactions);
    }
  }

  @Nested
  class Streams extends StreamingSnapshotApplicationTck {
    @Override
    protected StreamingSnapshotApplication application() {
      return new WithChunks();
    }

    @Override
    protected Object state(Application application) {
      return ((Counter) application).count;
    }

    @Override
    protected boolean submitToOwnPool(Application application, List<Transaction> transactions) {
      return submit(application, transactions);
    }
  }
}
