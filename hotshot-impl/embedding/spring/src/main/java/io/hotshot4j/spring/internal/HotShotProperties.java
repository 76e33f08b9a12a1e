package io.hotshot4j.spring.internal;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.LocalNode;
import io.hotshot4j.ethereum.internal.http.ProviderUrls;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code hotshot.*} configuration properties; see {@code doc/embedding/spring.md}. Paths are
 * strings, because Spring would look for a relative {@code Path} among the application's resources.
 *
 * @param startMode no setting; it is bound only to refuse it, even as an environment variable
 */
@ConfigurationProperties(prefix = "hotshot", ignoreUnknownFields = false)
record HotShotProperties(
    @Nullable String home,
    char @Nullable [] password,
    @Nullable String genesis,
    @Nullable String startMode,
    @Nullable Long snapshotEvery,
    @Nullable Long retainedBlocks,
    @Nullable Duration requestLifetime,
    @DefaultValue("false") boolean loopbackHostsOnly,
    @DefaultValue Mesh mesh,
    @DefaultValue L1 l1) {

  /**
   * The {@code hotshot.l1.*} properties. The provider URL is a string, because Spring would print
   * it in the report of a failed conversion, and it may contain a secret.
   */
  record L1(@Nullable String inbox, @Nullable String provider, @Nullable Duration pollInterval) {
    void applyTo(StateBuilder<?> builder) {
      if (inbox == null && provider == null && pollInterval == null) {
        return;
      }
      if (inbox == null || provider == null) {
        throw new HotShotException(
            "Set both hotshot.l1.inbox and hotshot.l1.provider to follow L1, or nothing under hotshot.l1");
      }
      URI url;
      try {
        url = ProviderUrls.join(ProviderUrls.parse(provider));
      } catch (IllegalArgumentException e) {
        throw new HotShotException("hotshot.l1.provider is not a valid URL: " + e.getMessage(), e);
      }
      if (pollInterval == null) {
        builder.followL1(inbox, url);
      } else {
        builder.followL1(inbox, url, pollInterval);
      }
    }
  }

  record Mesh(
      @DefaultValue("0") int port,
      @Nullable String host,
      @DefaultValue List<String> peers,
      @DefaultValue List<String> advertised,
      @DefaultValue("0") int observers) {

    MeshTransport open(LocalNode node) {
      MeshOptions options =
          MeshOptions.of(node).withPort(port).withPeers(parse(peers)).withObservers(observers);
      if (!advertised.isEmpty()) {
        options = options.withAdvertised(parse(advertised));
      }
      return MeshTransport.open(host == null ? options : options.withHost(host));
    }

    private static List<PeerAddress> parse(List<String> addresses) {
      return addresses.stream().map(PeerAddress::parse).toList();
    }
  }

  void applyTo(StateBuilder<?> builder) {
    if (startMode != null) {
      throw new HotShotException(
          "hotshot.start-mode is no longer supported: remove it. A key that the node has generated"
              + " can bootstrap a network until it has run. For another new key, a rejoin or a"
              + " recovery, call NodeHome.nextStart() once while the node is stopped");
    }
    if (home == null || home.isBlank()) {
      throw new HotShotException("Set hotshot.home to the directory for this node's key and data");
    }
    NodeHome own = NodeHome.of(Path.of(home));
    builder.home(password == null ? own : own.withPassword(password)).transport(mesh::open);
    if (genesis != null) {
      builder.genesis(Path.of(genesis));
    }
    if (requestLifetime != null) {
      builder.requestLifetime(requestLifetime);
    }
    l1.applyTo(builder);
    builder.options(it -> snapshotEvery == null ? it : it.withSnapshotEvery(snapshotEvery));
    builder.options(it -> retainedBlocks == null ? it : it.withRetainedBlocks(retainedBlocks));
  }
}
