package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A feed whose progress a test sets. Each HotShot height has two L2 blocks. */
final class FakeProgress implements Progress {
  volatile String problem = "";
  volatile Optional<Stage> stage = Optional.of(Stage.USED);
  private volatile long head;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  void moveTo(long block) {
    head = block;
    listeners.forEach(Runnable::run);
  }

  @Override
  public String problem() {
    return problem;
  }

  @Override
  public Optional<Stage> stage() {
    return stage;
  }

  @Override
  public long reached() {
    return head / 2;
  }

  @Override
  public long networkHeight() {
    return 9;
  }

  @Override
  public long head() {
    return head;
  }

  @Override
  public long lastBlockBelow(long height) {
    return 2 * height;
  }

  @Override
  public boolean activate() {
    return false;
  }

  @Override
  public void onHead(Runnable listener) {
    listeners.add(listener);
  }
}
