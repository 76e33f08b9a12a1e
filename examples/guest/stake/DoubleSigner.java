package io.hotshot4j.examples.stake;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.crypto.Secp256k1;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * A validator that precedes each vote with another for the same view, once the file "sign-twice"
 * exists.
 */
final class DoubleSigner implements Signer, NodeExtension {
  private final Signer real;

  /** Rewrites the frame of the latest vote, in hexadecimal, and leaves other frames as they are. */
  private volatile UnaryOperator<String> conflict = UnaryOperator.identity();

  private DoubleSigner(Signer real) {
    this.real = real;
  }

  public static void main(String[] args) throws Exception {
    var signer = new DoubleSigner(Secp256k1.signer(Validator.key(args[2])));
    Validator.run(
        Validator.builder(args)
            .with(signer)
            .crypto(new CryptoSuite(signer, Secp256k1.verifier(), Secp256k1.quorumScheme())),
        args[1] + ".db");
  }

  @Override
  public PublicKey publicKey() {
    return real.publicKey();
  }

  @Override
  public CompletionStage<Signature> sign(Statement first) {
    if (first.type() == StatementType.VOTE && Files.exists(Path.of("sign-twice"))) {
      Statement second =
          Statement.vote(first.domain(), first.epoch(), first.view(), Sha256.hash(first.body()));
      String genuine = signature(first);
      String other = signature(second);
      conflict =
          frame ->
              frame.contains(genuine)
                  ? frame
                      .replace(genuine, other)
                      .replace(first.body().toHex(), second.body().toHex())
                  : frame;
    }
    return real.sign(first);
  }

  private String signature(Statement statement) {
    return real.sign(statement).toCompletableFuture().join().encoded().toHex();
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport transport) {
    return new ForwardingTransport(transport) {
      @Override
      public SendResult broadcast(Topic topic, ByteBuffer frame) {
        ByteBuffer other = Bytes.ofHex(conflict.apply(Bytes.wrap(frame).toHex())).toFrame();
        if (!other.equals(frame)) {
          super.broadcast(topic, other);
        }
        return super.broadcast(topic, frame);
      }
    };
  }
}
