package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.settlement.internal.l1.Seal;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import io.hotshot4j.settlement.internal.l1.StakedSeat;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * Polls the stake table contract for the snapshot that applies at the last L1 block that the chain
 * has read. One thread polls, and any may read.
 */
public final class TableReader {
  private static final int REFRESH_POLLS = 15;
  private static final String OPEN =
      "the stake table %s is open to anyone and has no slashing, so whoever borrows enough stake"
          + " could take the bridge's funds; deploy a table with an admitter";
  private static final String MAY_BE_BRIDGE =
      "the table is open, and the inbox may be a bridge until it is read";

  private static final String OTHER_CLIENT =
      "the stake table %s uses the light client %s, not the bridge's 0x%s, so it could release"
          + " stakes that still control the bridge; deploy a table with the bridge's address as its"
          + " light client";

  /**
   * Thrown if the provider's answers show that the configured stake table is not genuine, or
   * belongs to another network.
   */
  public static final class WrongTable extends L1Fault {
    private static final long serialVersionUID = 1L;

    WrongTable(String message) {
      super(Kind.CONTRACT, message);
    }
  }

  /** Reads the stake table contract and block hashes from an L1 provider. */
  public interface Source {
    /** Reads the stake table's fixed settings; see {@link StakeTableContract#terms}. */
    StakeTableContract.Terms terms() throws IOException;

    /**
     * Reads the stake table's latest snapshot up to an L1 block; see {@link
     * StakeTableContract#sealed}.
     */
    Optional<Seal> sealed(long untilL1Block, Hash genesis) throws IOException;

    /** Returns the hash of an L1 block. */
    Hash hashOf(long block) throws IOException;

    /** Returns a source that reads the stake table at an address over JSON-RPC. */
    static Source of(Rpc rpc, EthereumAddress table) {
      StakeTableContract contract = new StakeTableContract(rpc, table);
      return new Source() {
        @Override
        public StakeTableContract.Terms terms() throws IOException {
          return contract.terms();
        }

        @Override
        public Optional<Seal> sealed(long untilL1Block, Hash genesis) throws IOException {
          return contract.sealed(untilL1Block, genesis);
        }

        @Override
        public Hash hashOf(long block) throws IOException {
          return L1Header.read(rpc, block).hash();
        }
      };
    }
  }

  /**
   * The result of polling the stake table contract.
   *
   * @param sealed the latest snapshot that has been read, which a failure does not remove; a
   *     refused table has none
   * @param problem why the snapshot must not be followed now
   */
  public record Result(Optional<SealAtPosition> sealed, Optional<String> problem) {}

  private final EthereumAddress table;
  private volatile Optional<StakeTableContract.Terms> known = Optional.empty();
  private volatile Result result = new Result(Optional.empty(), Optional.empty());
  private Optional<L1Position> polled = Optional.empty();
  private long polls;

  /** Creates a reader for the stake table contract at an address, without sending a request. */
  public TableReader(EthereumAddress table) {
    this.table = table;
  }

  /** Returns the result of the last poll. */
  public Result result() {
    return result;
  }

  /**
   * Returns why the stake table must not be used together with a bridge, or empty if it may. A
   * table that has not been read yet is refused too.
   */
  public Optional<String> objectionTo(L1Bridge bridge) {
    StakeTableContract.Terms terms = known.orElse(null);
    if (terms == null) {
      return Optional.of(
          "the stake table %s has not been read yet, and may be open to anyone".formatted(table));
    }
    if (terms.isOpen()) {
      return Optional.of(OPEN.formatted(table));
    }
    return terms.lightClient().bytes().equals(bridge.lightClient())
        ? Optional.empty()
        : Optional.of(
            OTHER_CLIENT.formatted(table, terms.lightClient(), bridge.lightClient().toHex()));
  }

  /**
   * Reads the stake table's fixed settings, and throws unless it is genuine and of this network.
   */
  public StakeTableContract.Terms terms(Source source, Hash genesis) throws IOException {
    StakeTableContract.Terms terms = source.terms();
    if (!terms.isGenuine()) {
      throw new WrongTable(
          ("the address %s does not prove that the contract is a stake table with these settings;"
                  + " check the address and the provider")
              .formatted(table));
    }
    if (!terms.genesis().equals(genesis)) {
      throw new WrongTable(
          ("the stake table %s belongs to the genesis %s, but this network's is %s; deploy a table"
                  + " for this network's light client")
              .formatted(table, terms.genesis(), genesis));
    }
    known = Optional.of(terms);
    return terms;
  }

  /**
   * Reads the stake table if the chain's position in L1 has moved, and now and then in case an
   * answer was false.
   *
   * @param l1 the source's client, which keeps the reads of a poll at one provider
   * @param exit the bridge's withdrawal address, no bytes if the inbox is not a bridge, or empty if
   *     that is unknown
   * @param bridge the bridge's settings, once they are known
   */
  public void poll(
      Rpc l1,
      Source source,
      Hash genesis,
      Optional<L1Position> position,
      Optional<Bytes> exit,
      Optional<L1Bridge> bridge) {
    boolean isKnown = position.isPresent() && position.equals(polled) && result.problem().isEmpty();
    polled = position;
    polls = isKnown ? polls + 1 : 0;
    if (polls % REFRESH_POLLS != 0 && isKnown && bridge.flatMap(this::objectionTo).isEmpty()) {
      return;
    }
    try {
      result =
          l1.fromOne(_ -> {
            StakeTableContract.Terms terms = terms(source, genesis);
            Optional<String> objection = bridge.flatMap(this::objectionTo);
            if (terms.isOpen() && bridge.isEmpty() && !exit.equals(Optional.of(Bytes.EMPTY))) {
              return failed(MAY_BE_BRIDGE);
            }
            if (objection.isPresent() || position.isEmpty()) {
              return new Result(Optional.empty(), objection);
            }
            return new Result(read(source, terms, position.get().block()), Optional.empty());
          });
    } catch (IOException e) {
      fail(FailureText.text(e));
    }
  }

  /**
   * Records a problem, which keeps this node from following the stake table until a poll succeeds.
   */
  public void fail(String problem) {
    result = failed(problem);
  }

  private Result failed(String problem) {
    return new Result(result.sealed(), Optional.of(problem));
  }

  private static Optional<SealAtPosition> read(
      Source source, StakeTableContract.Terms terms, L1Block at) throws IOException {
    L1Header.requireSame(at.number(), at.hash(), source.hashOf(at.number()));
    Seal seal = source.sealed(at.number(), terms.genesis()).orElse(null);
    if (seal == null) {
      return Optional.empty();
    }
    Instant l1Time = Instant.ofEpochSecond(at.timeSeconds());
    return Optional.of(
        new SealAtPosition(
            seal.number(),
            seal.seats().stream().map(StakedSeat::seat).toList(),
            terms.floor(),
            SealAtPosition.expiry(seal.time(), l1Time, terms.delay()),
            l1Time));
  }
}
