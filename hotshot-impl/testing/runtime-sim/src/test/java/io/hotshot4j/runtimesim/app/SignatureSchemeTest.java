package io.hotshot4j.runtimesim.app;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.Secp256k1;
import io.hotshot4j.crypto.Secp256k1Key;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulated members can have real keys. */
@Tag("slow")
class SignatureSchemeTest {
  private static final class DecodesItsProposer implements Application {
    private @Nullable ProposerSchedule proposers;

    @Override
    public void setProposerSchedule(ProposerSchedule schedule) {
      proposers = schedule;
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      Secp256k1.publicKey(
          Objects.requireNonNull(proposers).proposer(block.block()).key().encoded());
      return completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return completedStage(null);
    }
  }

  private static final class Counts implements StateMachine<Long> {
    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      return Outcome.done(state.add("transactions", 1));
    }

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      state.add("messages", 1);
    }
  }

  private static Secp256k1Key key(int member) {
    return Secp256k1Key.of(Bytes.ofHex("%064x".formatted(member + 1)).toByteArray());
  }

  @Test
  void anApplicationDecodesItsProposersKey() {
    var results =
        ApplicationSimulation.of(DecodesItsProposer::new)
            .crypto(member -> Secp256k1.suite(key(member)))
            .seed(1)
            .run();
    assertTrue(
        results.getFirst().restarts() > 0 && results.getFirst().lostMessages() > 0, "" + results);
  }

  /** The members sign its requests and its messages from L1. */
  @Test
  void aStateMachineRunsWithRealSignatures() {
    ApplicationSimulation.ofStateMachine(Counts::new)
        .crypto(member -> Ed25519.suite(Ed25519.insecureKeyPair(member)))
        .l1Messages(
            index -> new L1Message(index, Bytes.wrap(new byte[20]), 0, 0, Bytes.ofUtf8("x")))
        .seed(1)
        .run();
  }
}
