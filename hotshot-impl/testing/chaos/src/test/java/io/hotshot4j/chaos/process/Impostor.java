package io.hotshot4j.chaos.process;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientListener;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Whoever has a member's key, and signs with it what the member has not. */
final class Impostor implements InboundHandler, CdnClientListener, AutoCloseable {
  private final KeyPair key;
  private final CdnClient client;
  private final Genesis genesis;
  private final Transport transport;

  /** Takes the place of a member that does not run. */
  Impostor(Path keyFile, int cdnPort) throws KeyFileException {
    key = KeyFiles.read(keyFile, Optional.empty());
    client =
        CdnClient.create(
            CdnClientOptions.of(
                CdnAddress.parse("tcp://127.0.0.1:" + cdnPort), Ed25519.signer(key), 0),
            this);
    genesis = client.network().toCompletableFuture().join().genesis();
    transport = client.transport();
    transport.start(Set.of(OutboundSender.TOPIC), this).toCompletableFuture().join();
  }

  String member() {
    return key.publicKey().toString();
  }

  /** Votes for two leaves in one view. */
  void contradictItself(View view) {
    vote(view, Hash.parse("0x" + "11".repeat(32)));
    vote(view, Hash.parse("0x" + "22".repeat(32)));
  }

  private void vote(View view, Hash leaf) {
    var suite = Ed25519.suite(key);
    Statement statement = Statement.vote(genesis.domain(), Epoch.FIRST, view, leaf);
    Vote vote =
        new Vote(
            view,
            Epoch.FIRST,
            leaf,
            genesis.committee().indexOf(key.publicKey()).orElseThrow(),
            suite.signer().sign(statement).toCompletableFuture().join());
    WireCodec codec = new WireCodec(WireLimits.of(genesis, suite.quorums()));
    transport.broadcast(OutboundSender.TOPIC, codec.encode(vote).toFrame());
  }

  @Override
  public Admission onFrame(PeerId via, ByteBuffer frame) {
    return Admission.ACCEPTED;
  }

  @Override
  public void onPeer(PeerId peer, boolean present) {}

  @Override
  public void onConnected(CdnAddress address) {}

  @Override
  public void onDisconnected(String reason) {}

  @Override
  public void onProgress(int connected, int expected) {}

  @Override
  public void onNotice(String notice) {}

  @Override
  public void close() {
    client.close();
  }
}
