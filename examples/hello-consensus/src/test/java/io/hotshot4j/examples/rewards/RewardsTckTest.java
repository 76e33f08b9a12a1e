package io.hotshot4j.examples.rewards;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.testkit.ApplicationTck;

class RewardsTckTest extends ApplicationTck {
  @Override
  protected Application application() {
    return new Rewards();
  }

  @Override
  protected Hash initialState() {
    return Rewards.INITIAL_STATE;
  }

  @Override
  protected Object state(Application application) {
    return ((Rewards) application).coins();
  }
}
