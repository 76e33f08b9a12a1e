package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.micrometer.HotShotMeters;
import io.hotshot4j.node.Disk;
import io.hotshot4j.query.SampleChain;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dashboard and alerts ask for meters that there are. */
class MonitoringTest {
  private final SequencerGateway gateway =
      new SequencerGateway(
          new RunState("waiting", () -> 0),
          PoolLimits.defaults(),
          true,
          EthereumKey.ofMember(Ed25519.insecureKeyPair(0)::deriveSecret));

  private static final Pattern METER = Pattern.compile("\\b(?:hotshot|jvm|process)_[a-z_]+\\b");

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"alerts.yml", "grafana-dashboard.json"})
  void everyMeterExists(String file) throws Exception {
    Set<String> asked = meters(Files.readString(Path.of("../monitoring").resolve(file)));
    assertTrue(asked.size() >= 8, asked::toString);
    Set<String> missing = new TreeSet<>(asked);
    missing.removeAll(meters(scrape()));
    missing.removeIf(name -> name.startsWith("hotshot_adaptor_")); // Checked in that module.
    assertEquals(Set.of(), missing);
  }

  private String scrape() {
    HotShotMeters.ofDisk(Disk.of(directory)::metrics).bindTo(gateway.registry().registry());
    HotShotMeters.ofState(
            () -> Map.of("hotshot.state.hook.failures", 0.0, "hotshot.state.upgrade.pending", 0.0))
        .bindTo(gateway.registry().registry());
    // Those that exist once something has happened.
    HotShotMeters events = new HotShotMeters(Optional::empty);
    events.bindTo(gateway.registry().registry());
    var key = SampleChain.GENESIS.committee().member(0).key();
    events.onNext(new NodeEvent.ViewEntered(1, new View(1), key, "qc"));
    events.onNext(new NodeEvent.ViewTimedOut(2, new View(1)));
    events.onNext(new NodeEvent.Equivocation(3, key, new View(1), "two votes"));
    events.onNext(
        new NodeEvent.EpochBegun(
            4, Epoch.FIRST, new BlockHeight(1), SampleChain.GENESIS.committee(), 1));
    return gateway.meters();
  }

  private static Set<String> meters(String text) {
    Set<String> names = new TreeSet<>();
    Matcher matcher = METER.matcher(text);
    while (matcher.find()) {
      names.add(matcher.group());
    }
    return names;
  }

  @Test
  void readinessIsAMeter() {
    assertTrue(gateway.meters().contains("\nhotshot_ready 0.0\n"), gateway::meters);
  }

  /** An observer in the place of a lost member must not hide that one is missing. */
  @Test
  void onlyMembersCountAsMembers() {
    Committee committee = SampleChain.GENESIS.committee();
    gateway.learned(SampleChain.GENESIS, committee.member(0).key());
    gateway.activity().onPeer(committee.member(1).key().toPeerId(), true);
    gateway.activity().onPeer(Ed25519.generate().publicKey().toPeerId(), true);
    assertTrue(gateway.meters().contains("\nhotshot_members_present 2.0\n"), gateway::meters);
  }
}
