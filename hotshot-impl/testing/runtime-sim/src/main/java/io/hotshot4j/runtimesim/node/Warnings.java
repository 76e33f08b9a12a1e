package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.NodeEvent;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/** Passes the text of each warning among a node's events to a reader. */
record Warnings(Consumer<String> reader) implements Flow.Subscriber<NodeEvent> {
  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(NodeEvent event) {
    if (event instanceof NodeEvent.Trouble trouble) {
      reader.accept(trouble.what());
    }
  }

  @Override
  public void onError(Throwable failure) {
    // The node's end is checked through its termination.
  }

  @Override
  public void onComplete() {
    // As above.
  }
}
