package io.hotshot4j.examples.l2adaptor.process;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.feed.AnvilNode;
import io.hotshot4j.examples.l2adaptor.feed.Feed;
import io.hotshot4j.examples.l2adaptor.feed.FeedListener;
import io.hotshot4j.examples.l2adaptor.feed.Skip;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A feed in a process of its own, so that it can be killed. */
final class FeedProcess implements AutoCloseable {
  static final long NAMESPACE = 902;
  static final EthereumKey DEPLOYER = Mnemonic.account(Wallet.MNEMONIC, 9);

  private final Program process;

  FeedProcess(HotShotClient client, List<URI> sequencers, URI node) {
    List<String> command = Program.java("-cp", System.getProperty("java.class.path"));
    command.addAll(List.of(FeedProcess.class.getName(), client.genesis().hash() + "", node + ""));
    sequencers.forEach(it -> command.add(it.toString()));
    process = new Program("feed", Path.of("target", "feed-process.log"), command);
    process.start();
  }

  /** Feeds a node until standard input ends. Arguments: genesis hash, node, sequencers. */
  public static void main(String[] arguments) throws IOException {
    List<URI> urls = Stream.of(arguments).skip(1).map(URI::create).toList();
    Hash genesis = Hash.of(Bytes.ofHex(arguments[0]).toByteArray());
    feed(HotShotClient.connect(genesis, urls.subList(1, urls.size())), urls.getFirst());
    System.in.readAllBytes();
    Runtime.getRuntime().halt(0);
  }

  /** Starts a feed in this process. */
  static Feed feed(HotShotClient client, URI node) {
    Optional<EthereumAddress> contract = Optional.of(DEPLOYER.address().created(0));
    Feed feed =
        new Feed(
            client,
            new RollupId(client.genesis().hash(), NAMESPACE, Wallet.CHAIN, 1, contract),
            new Rules(Wallet.CHAIN),
            new AnvilNode(new JsonRpc(node, Duration.ofSeconds(20))),
            Optional.empty());
    feed.start(
        new FeedListener() {
          @Override
          public void ordered(SignedTransaction transaction, Optional<Skip> skipped) {}

          @Override
          public void reached(long height) {}
        });
    return feed;
  }

  /** Kills it without warning and starts it again. */
  void restart() {
    process.kill();
    process.start();
  }

  @Override
  public void close() {
    process.close();
  }
}
