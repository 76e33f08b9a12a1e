import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Transaction;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An application whose state is a running hash of all transactions. It prints each one. */
final class Tally implements Application {
  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    Hash state = block.parentState().commitment();
    for (Transaction transaction : block.payload().transactions()) {
      state = Sha256.hash(Bytes.ofUtf8(state + " " + transaction.hash()));
    }
    return CompletableFuture.completedStage(Verdict.accept(StateRef.of(state)));
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    for (Transaction transaction : block.transactions()) {
      System.out.println("decided " + transaction.utf8() + " " + block.height().value());
    }
    return CompletableFuture.completedStage(null);
  }
}
