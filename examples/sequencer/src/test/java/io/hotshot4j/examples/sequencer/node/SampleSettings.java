package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.options.EpochOptions;
import io.hotshot4j.program.internal.options.MeshSettings;
import io.hotshot4j.query.Retention;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.transport.cdn.CdnAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Settings for sequencers that a test starts in its own process. */
public final class SampleSettings {
  private SampleSettings() {}

  /** Returns settings with plain HTTP on a free local port, and an embedded query database. */
  public static SequencerSettings of(
      long chainId,
      CdnAddress cdn,
      Optional<Path> key,
      Optional<Path> storage,
      Optional<Path> genesis,
      Retention retention) {
    return of(chainId, cdn, key, storage, genesis, retention, Optional.empty());
  }

  /** The same, for a node that may read L1. */
  static SequencerSettings of(
      long chainId,
      CdnAddress cdn,
      Optional<Path> key,
      Optional<Path> storage,
      Optional<Path> genesis,
      Retention retention,
      Optional<Ethereum.Builder> l1) {
    return of(chainId, cdn, key, storage, genesis, retention, l1, true);
  }

  /** Returns the settings of a node that does not retrieve payloads. */
  static SequencerSettings withoutRetrieval(CdnAddress cdn, Path storage, Retention retention) {
    return of(
        0,
        cdn,
        Optional.empty(),
        Optional.of(storage),
        Optional.empty(),
        retention,
        Optional.empty(),
        false);
  }

  private static SequencerSettings of(
      long chainId,
      CdnAddress cdn,
      Optional<Path> key,
      Optional<Path> storage,
      Optional<Path> genesis,
      Retention retention,
      Optional<Ethereum.Builder> l1,
      boolean retrieval) {
    return new SequencerSettings(
        OptionalLong.of(chainId),
        "127.0.0.1",
        0,
        TrustedProxies.NONE,
        PageOrigins.OWN,
        Access.OPEN,
        new NetworkSettings(
            Optional.of(cdn),
            Optional.of(MeshSettings.DEFAULTS),
            Optional.empty(),
            Timing.defaults()),
        key,
        Optional.empty(),
        storage,
        genesis,
        retrieval,
        Duration.ZERO,
        NodeBuilder.DEFAULT_VOTE_BROADCAST_LIMIT,
        retention,
        "test",
        Optional.empty(),
        new EpochOptions(
            SigningDomain.FIRST_VERSION,
            /* commitVotes= */ true,
            NodeBuilder.DEFAULT_CHANGE_PATIENCE,
            Optional.empty(),
            Optional.empty()),
        l1,
        MemberNames.NONE);
  }
}
