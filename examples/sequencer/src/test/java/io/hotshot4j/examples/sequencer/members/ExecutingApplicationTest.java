package io.hotshot4j.examples.sequencer.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.support.internal.chain.ForwardingApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecutingApplicationTest {
  private record Needing(Optional<BlockHeight> oldestNeededBlock) implements Application {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void bothApplicationsGetTheEpochs() {
    List<EpochHistory> given = new ArrayList<>();
    Application each =
        new ForwardingApplication(new Needing(Optional.empty())) {
          @Override
          public void setEpochHistory(EpochHistory epochs) {
            given.add(epochs);
          }
        };
    Committee one = Committee.ofEqualStake(List.of(Ed25519.insecureKeyPair(0).publicKey()));
    EpochHistory epochs = new Epochs(Genesis.of(one), Ed25519.quorumScheme());

    new ExecutingApplication(each, each).setEpochHistory(epochs);

    assertEquals(List.of(epochs, epochs), given);
  }

  @ParameterizedTest
  @CsvSource({"3,7,3", "7,3,3", ",5,5", "5,,5", ",,"})
  void theLogKeepsWhatEitherPartNeeds(
      @Nullable Long executor, @Nullable Long archive, @Nullable Long kept) {
    Application both =
        new ExecutingApplication(new Needing(height(executor)), new Needing(height(archive)));

    assertEquals(height(kept), both.oldestNeededBlock());
  }

  private static Optional<BlockHeight> height(@Nullable Long value) {
    return Optional.ofNullable(value).map(BlockHeight::new);
  }
}
