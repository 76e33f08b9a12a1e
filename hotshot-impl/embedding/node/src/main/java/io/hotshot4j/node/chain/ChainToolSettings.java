package io.hotshot4j.node.chain;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.NodeException;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parameters of a backup, restore, check, export or import, which {@code ChainTools} sets and
 * documents.
 */
final class ChainToolSettings {
  Function<Payload, Hash> commitment = Payload::merkleRoot;
  Optional<Function<Hash, SnapshotVerifier>> verifiers = Optional.empty();
  int maxSnapshotBytes = NodeOptions.defaults().maxSnapshotBytes();

  /** Whether the application is known to take snapshots, and so needs one for a pruned chain. */
  boolean needsSnapshot;

  StateRule stateRule = (_, _, _) -> _ -> Optional.empty();
  Optional<Genesis> genesis = Optional.empty();
  Optional<Checkpoint> checkpoint = Optional.empty();
  Verifier verifier = Ed25519.verifier();
  QuorumScheme quorums = Ed25519.quorumScheme();
  Progress progress = (_, _, _) -> {};

  /**
   * Returns an epoch history that holds only the first epoch. Throws if the members' keys are not
   * of the configured signature scheme, because valid blocks would then look damaged.
   */
  Epochs firstEpoch(Genesis network) {
    for (Member member : network.committee().members()) {
      if (!verifier.isValidKey(member.key())) {
        throw new NodeException(
            ("the network has another signature scheme, as its key %s shows. The programs support"
                    + " only Ed25519; in Java, give the chain tools the network's verifier")
                .formatted(member.key()));
      }
    }
    return new Epochs(network, quorums);
  }
}
