package io.hotshot4j.runtimesim.linear;

/** The same cases with a typical seed, to notice a slowdown that stays within the stated bound. */
class TypicalFailingBlocksTest extends FailingBlocksTest {
  @Override
  long seed() {
    return 1;
  }

  @Override
  long boundMillis() {
    return 5_000;
  }

  @Override
  long combinedBoundMillis() {
    return boundMillis();
  }
}
