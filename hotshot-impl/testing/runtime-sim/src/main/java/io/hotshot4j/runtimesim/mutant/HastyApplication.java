package io.hotshot4j.runtimesim.mutant;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.support.internal.chain.ForwardingApplication;

/** The cursor was written before the application was told of the block. */
final class HastyApplication extends ForwardingApplication {
  HastyApplication(Application application) {
    super(application);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    BlockHeight kept = super.onStart(lastDecided);
    return lastDecided.isAfter(kept) ? kept.next() : kept;
  }
}
