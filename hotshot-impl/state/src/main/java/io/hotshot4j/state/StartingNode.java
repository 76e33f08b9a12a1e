package io.hotshot4j.state;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import java.util.Objects;
import java.util.Optional;

/** A node's key, and a genesis that it can run with. */
final class StartingNode implements LocalNode {
  private final Genesis genesis;
  private final CryptoSuite crypto;
  private final Optional<String> home;
  private final boolean hasRun;
  private Timing suggested = Timing.defaults();

  StartingNode(Genesis genesis, CryptoSuite crypto, Optional<Home> home) {
    if (genesis.availability().isDispersed()) {
      throw new HotShotException(
          "The genesis has a DA committee, but a state machine needs every payload on every node."
              + " Remove 'daCommittee' from the genesis, or implement DispersedApplication");
    }
    for (Member member : genesis.committee().members()) {
      if (!crypto.verifier().isValidKey(member.key())) {
        throw new HotShotException(
            "The genesis lists "
                + member.key()
                + ", which is not a valid public key; copy it again");
      }
    }
    this.genesis = genesis;
    this.crypto = crypto;
    this.home = home.map(it -> it.directory().toString());
    this.hasRun = home.filter(Home::hasGenesis).isPresent();
  }

  @Override
  public Genesis genesis() {
    return genesis;
  }

  @Override
  public CryptoSuite crypto() {
    return crypto;
  }

  @Override
  public Optional<String> home() {
    return home;
  }

  @Override
  public boolean hasRun() {
    return hasRun;
  }

  @Override
  public void suggestTiming(Timing timing) {
    suggested = Objects.requireNonNull(timing, "timing");
  }

  NodeOptions withSuggestedTiming(NodeOptions options) {
    return options.timing().equals(Timing.defaults()) ? options.withTiming(suggested) : options;
  }
}
