package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.settlement.internal.l1.AcceptedState;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.l1.SettledBlock;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.Rpc;
import java.io.IOException;
import java.util.Optional;

/** A light client's newest state, against which the commands prove blocks to other contracts. */
public final class SettledState {
  private final AcceptedState accepted;

  private SettledState(AcceptedState accepted) {
    this.accepted = accepted;
  }

  /** Returns the light client that a contract uses. */
  public static EthereumAddress lightClientOf(Rpc provider, EthereumAddress contract)
      throws IOException {
    return LightClientContract.usedBy(provider, contract).address();
  }

  /** Reads the state in an L1 block, if the light client of this network has one. */
  public static Optional<SettledState> read(
      Rpc provider, EthereumAddress lightClient, Hash genesis, String block) throws IOException {
    return AcceptedState.read(provider, lightClient, genesis, block).map(SettledState::new);
  }

  /** Returns the height of the state's block. */
  public long height() {
    return accepted.height();
  }

  /**
   * Returns the proof of a block.
   *
   * @param own the state's own block
   * @param path the encoded proof that the block is below that one; empty if they are the same
   */
  public Proof prove(Block own, Block block, Bytes path) {
    return new Proof(new SettledBlock(accepted.state(own), accepted.slot(), block, path));
  }

  /** The proof that a block is settled, and the calls that take it. */
  public static final class Proof {
    private final SettledBlock settled;

    private Proof(SettledBlock settled) {
      this.settled = settled;
    }

    /** Returns the state that covers the block. */
    public FinalizedState state() {
      return settled.state();
    }

    /** Returns the state's slot in the light client's history. */
    public long slot() {
      return settled.slot();
    }

    /** Returns the block. */
    public Block block() {
      return settled.block();
    }

    /** Returns the call of {@code ExecutionBlocks.prove}. */
    public Bytes proveExecution(Hash blockHash) {
      return settled
          .write(new AbiWriter().word(blockHash))
          .call("prove(bytes32," + LightClientContract.STATE + ",uint256,bytes,bytes,bytes)");
    }

    /** Returns the call of {@code Bridge.withdraw} for an entry and its encoded proof. */
    public Bytes withdraw(Transaction entry, Bytes proof) {
      return InboxContract.withdraw(settled, proof, entry);
    }
  }
}
