package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.io.IOException;
import java.time.Duration;

/** What differs between the bridge of an EVM chain and that of a state machine. */
public interface BridgeKind {
  /** The contract {@code Bridge}. */
  BridgeKind EVM =
      new BridgeKind() {
        @Override
        public Bytes creation(Hash genesis, EthereumAddress lightClient, long step, Duration window)
            throws IOException {
          return InboxContract.bridge(genesis, lightClient, step, window);
        }

        @Override
        public String deployCommand() {
          return "'evm-node deploy --bridge'";
        }

        @Override
        public String trustSetting(long epoch) {
          return "--bridge-epoch " + epoch;
        }
      };

  /** Returns the contract's creation code with its arguments. */
  Bytes creation(Hash genesis, EthereumAddress lightClient, long step, Duration window)
      throws IOException;

  /** Returns the contracts whose light client starts with these members. */
  default BridgeCreation startingWith(Membership first, long step, Duration window) {
    Hash committee = Committees.hashOf(first);
    return new BridgeCreation(this, first.genesis().hash(), first.epoch(), committee, step, window);
  }

  /** Names what deploys such a bridge, for messages. */
  String deployCommand();

  /** Names the setting that trusts the members from an epoch on, for messages. */
  String trustSetting(long epoch);
}
