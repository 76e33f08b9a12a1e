package io.hotshot4j.engine.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.engine.scripted.Call;
import io.hotshot4j.engine.scripted.ToyBlock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Checks every decision, vote and fork choice of a network when it happens. Thread-safe. */
final class Invariants {
  private final Map<Hash, Hash> stateByLeaf = new ConcurrentHashMap<>();
  private final Map<Hash, Long> decidedNumbers = new ConcurrentHashMap<>();
  private final Map<Long, Hash> decidedHashes = new ConcurrentHashMap<>();
  private final List<String> violations = new CopyOnWriteArrayList<>();

  Invariants(Hash genesis) {
    onDecided(0, genesis);
  }

  void onProposed(Block block) {
    stateByLeaf.put(block.commitment(), block.header().stateCommitment());
  }

  void onDecided(DecidedBlock decided) {
    try {
      ExecutionBlock.of(decided.payload())
          .ifPresent(block -> onDecided(block.number(), block.hash()));
    } catch (DecodeException e) {
      violations.add(decided.block() + " is decided, but " + e.getMessage());
    }
  }

  private void onDecided(long number, Hash hash) {
    decidedNumbers.put(hash, number);
    if (!decidedHashes.computeIfAbsent(number, _ -> hash).equals(hash)) {
      violations.add("two blocks with the number " + number + " are decided");
    }
  }

  /**
   * Checks a vote, and returns the number of the latest execution block up to its leaf.
   *
   * @param executed the numbers of the blocks that the member's client has ever executed
   */
  long onVote(Member member, Statement vote, Map<Hash, Long> executed) {
    Hash state = stateByLeaf.getOrDefault(Hash.parse("0x" + vote.body().toHex()), Hash.ZERO);
    if (!executed.containsKey(state)) {
      violations.add(
          "%s votes in view %s for the unexecuted block %s".formatted(member, vote.view(), state));
    }
    return executed.getOrDefault(state, 0L);
  }

  /** Checks a fork choice before the client carries it out. */
  void onForkChoice(Member member, Call call) {
    checkLabel(member, call, "safe", member.client.safe());
    checkLabel(member, call, "finalized", member.client.finalized());
  }

  private void checkLabel(Member member, Call call, String label, ToyBlock current) {
    Hash hash = Hash.parse(call.params().path(0).path(label + "BlockHash").asString(""));
    Long number = decidedNumbers.get(hash);
    if (number == null) {
      violations.add("%s names the undecided block %s as %s".formatted(member, hash, label));
    } else if (number < current.number()) {
      violations.add("%s moves %s from %s back to %d".formatted(member, label, current, number));
    }
  }

  /** Returns the number of the highest execution block that any member has decided. */
  long decided() {
    return decidedHashes.size() - 1L;
  }

  boolean isDecided(ToyBlock block) {
    return decidedNumbers.containsKey(block.hash());
  }

  void check() {
    assertEquals(List.of(), violations);
  }
}
