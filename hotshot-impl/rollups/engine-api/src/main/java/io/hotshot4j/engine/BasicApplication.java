package io.hotshot4j.engine;

import io.hotshot4j.l1.internal.PositionWriter;

/** An {@link EngineApplication} with the internal interface that the exported class cannot name. */
sealed class BasicApplication extends EngineApplication implements PositionWriter
    permits PrunableApplication {
  BasicApplication(Builder builder) {
    super(builder);
  }

  @Override
  public boolean writesPosition() {
    return positions.isFollowing();
  }
}
