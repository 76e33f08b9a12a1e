package io.hotshot4j.engine;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.engine.EngineApi.Status;
import io.hotshot4j.engine.internal.relay.RawTransactions;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.support.internal.json.JsonException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Validates a proposed block. It accepts a block only if the execution client has answered VALID
 * for the resulting execution block, and rejects one only for a broken rule or for INVALID.
 * Everything else is a failure, which says nothing about the block. Used on the {@link Worker}
 * thread.
 */
record BlockChecker(Parts parts, Consumer<EmbeddedExecutionBlock> onAccepted) {
  Verdict validate(ProposedBlock proposed, Proposer proposer, boolean isForVote)
      throws JsonException {
    Block block = proposed.block();
    if (isDecided(block)) {
      return Verdict.accept(StateRef.of(block.header().stateCommitment()));
    }
    Hash parentHash = proposed.parentState().commitment();
    Tip parent =
        parts
            .follower()
            .find(parentHash)
            .orElseThrow(() -> new EngineException("its parent is not on the decided chain"));
    Optional<ExecutionBlock> decoded;
    try {
      decoded = ExecutionBlock.of(proposed.payload());
    } catch (DecodeException e) {
      return Verdict.reject("the payload is not an execution block: " + e.getMessage());
    }
    Positions positions = parts.positions();
    Optional<L1Position> position = positions.in(proposed.parentState());
    Optional<L1Entry> entry = decoded.flatMap(ExecutionBlock::l1Entry);
    Optional<String> objection = positions.violation(block, entry, position);
    if (objection.isPresent()) {
      return Verdict.reject(objection.get());
    }
    StateRef after =
        positions.state(decoded.map(ExecutionBlock::hash).orElse(parentHash), entry, position);
    if (decoded.isEmpty()) {
      return Verdict.accept(after);
    }
    try {
      for (Bytes raw : position.isPresent() ? decoded.get().transactions() : List.<Bytes>of()) {
        RawTransactions.requireCanonical(raw);
      }
    } catch (DecodeException e) {
      return Verdict.reject("a transaction is not in canonical RLP (X8): " + e.getMessage());
    }
    BlockRules.Place place =
        new BlockRules.Place(
            block.leaf().epoch(),
            block.view(),
            proposer,
            block.leaf().parent(),
            block.header().timestampMillis());
    Optional<String> violation = parts.rules().violation(decoded.get(), parent, place);
    if (violation.isPresent()) {
      return Verdict.reject(violation.get());
    }
    Optional<String> misdated = parts.rules().objectionToTimestamp(decoded.get(), parent, place);
    if (isForVote && misdated.isPresent()) {
      throw new EngineException("not voting: " + misdated.get());
    }
    EmbeddedExecutionBlock embedded = new EmbeddedExecutionBlock(decoded.get(), block);
    Optional<String> obstacle = parts.rules().fees().onProposed(parent, embedded.tip());
    if (isForVote && obstacle.isPresent()) {
      throw new EngineException(
          "not voting: %s switches to fee addresses, but %s"
              .formatted(decoded.get(), obstacle.get()));
    }
    return execute(embedded, after);
  }

  /**
   * Returns whether this block is decided already. An application that wraps this one may resume at
   * a lower height, and the node then replays decided blocks.
   */
  private boolean isDecided(Block block) {
    return !block.height().isAfter(parts.follower().height())
        && parts.chain().block(block.height().value()).block().equals(block);
  }

  /**
   * Has the execution client execute a proposed block, and returns the verdict. An INVALID answer
   * rejects the block only if the client repeats it after a resynchronization has shown that the
   * client is on this chain.
   */
  private Verdict execute(EmbeddedExecutionBlock proposed, StateRef after) throws JsonException {
    Optional<Status> first = firstAttempt(proposed);
    Status status = first.isPresent() && first.get().isValid() ? first.get() : retry(proposed);
    if (status.isInvalid() && first.filter(Status::isInvalid).isEmpty()) {
      status = retry(proposed);
    }
    if (status.isInvalid()) {
      return Verdict.reject(
          "for %s, the execution client %s"
              .formatted(proposed.block(), parts.client().rejection(status)));
    }
    if (!status.isValid()) {
      throw new RpcException("the client answers " + status + " for " + proposed.block());
    }
    onAccepted.accept(proposed);
    return Verdict.accept(after);
  }

  private Optional<Status> firstAttempt(EmbeddedExecutionBlock proposed) throws JsonException {
    try {
      return Optional.of(parts.follower().execute(proposed));
    } catch (JsonException e) {
      if (e instanceof RpcException failure && failure.kind() == RpcException.Kind.TIMEOUT) {
        parts.worker().resynchronize();
        throw e; // A second attempt would hold up the next view's block as well.
      }
      return Optional.empty();
    }
  }

  private Status retry(EmbeddedExecutionBlock proposed) throws JsonException {
    parts.worker().resynchronize();
    return parts.follower().executeWithAncestors(proposed);
  }
}
