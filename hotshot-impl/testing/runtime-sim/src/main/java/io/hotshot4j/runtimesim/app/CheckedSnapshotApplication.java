package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The same checks for an application with snapshots. All members are honest, so all are genuine.
 */
final class CheckedSnapshotApplication extends CheckedApplication implements SnapshotApplication {
  private final SnapshotApplication application;

  CheckedSnapshotApplication(SnapshotApplication application, Member<?> member, History history) {
    super(application, member, history);
    this.application = application;
  }

  @Override
  public boolean canSnapshot(Block at) {
    return call("canSnapshot", at.height().value(), () -> application.canSnapshot(at));
  }

  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    return CompletableFuture.completedStage(
        result("snapshot", at.height().value(), () -> application.snapshot(at)));
  }

  @Override
  public CompletionStage<Void> checkSnapshot(Block at, Bytes snapshot) {
    result(
        "checkSnapshot",
        at.height().value(),
        () -> application.checkSnapshot(at, snapshot).thenApply(_ -> true));
    return CompletableFuture.allOf();
  }

  @Override
  public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
    long height = at.height().value();
    Optional<Hash> answer =
        call("snapshotCommitment", height, () -> application.snapshotCommitment(at, snapshot));
    answer.ifPresentOrElse(
        it -> compareWithHeader("snapshotCommitment", it, at),
        () -> member.broke(Rule.A5, height, "snapshotCommitment returned no commitment"));
    return answer;
  }

  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    long height = at.height().value();
    member.note("restores the snapshot of height " + height);
    Hash answer = result("restore", height, () -> application.restore(at, snapshot));
    compareWithHeader("restore", answer, at);
    onRestored(height);
    return CompletableFuture.completedStage(answer);
  }

  private void compareWithHeader(String method, Hash answer, Block at) {
    Hash expected = at.header().stateCommitment();
    if (!answer.equals(expected)) {
      member.broke(
          Rule.A5,
          at.height().value(),
          method + " returned " + answer + "\nthe header has " + expected);
    }
  }
}
