package io.hotshot4j.runtime.internal.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.lane.Lane;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HeaderFirstExecutionTest {
  private final List<String> calls = new ArrayList<>();

  private <T> T recording(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, _) -> {
              calls.add(method.getName());
              return new CompletableFuture<>();
            }));
  }

  @Test
  void aNeededPayloadThatIsNoLongerHeldGivesNoVerdictForAVote() {
    BlockExecutionStrategy execution =
        new HeaderFirstExecution(
            recording(DispersedApplication.class),
            _ -> true,
            _ -> {},
            _ -> {},
            true,
            _ -> false,
            _ -> {},
            (_, _) -> {},
            recording(Lane.class));
    Payload payload = Payload.of(List.of(Transaction.ofUtf8("needed")));
    BlockHeader header =
        new BlockHeader(
            payload.merkleRoot(),
            payload.encoded().length(),
            1,
            Hash.ZERO,
            0,
            Hash.ZERO,
            Bytes.EMPTY);
    Block block = first(header);
    StateRef parent = StateRef.of(Hash.ZERO);
    VoteContext vote = recording(VoteContext.class);

    assertTrue(
        execution
            .validateForVote(block, Payload.EMPTY, parent, vote)
            .toCompletableFuture()
            .isCompletedExceptionally());
    execution.validateForVote(block, payload, parent, vote);
    execution.validate(block, Payload.EMPTY, parent);
    assertEquals(List.of("validateForVote", "validateHeader"), calls);
  }

  @Test
  void aNeededPayloadIsNeverValidatedByItsHeaderAlone() {
    DispersedApplication forgetful =
        (DispersedApplication)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DispersedApplication.class},
                (proxy, method, arguments) ->
                    method.getName().equals("needsPayload")
                        ? true
                        : InvocationHandler.invokeDefault(proxy, method, arguments));
    BlockHeader header =
        new BlockHeader(Hash.ZERO, 9, 1, Payload.EMPTY.merkleRoot(), 0, Hash.ZERO, Bytes.EMPTY);
    ProposedBlock proposed =
        new ProposedBlock(first(header), Payload.EMPTY, StateRef.of(Hash.ZERO));
    assertTrue(
        forgetful
            .validateForVote(proposed, recording(VoteContext.class))
            .toCompletableFuture()
            .isCompletedExceptionally());
  }

  private static Block first(BlockHeader header) {
    return new Block(
        new Leaf(new View(1), Epoch.FIRST, new BlockHeight(1), Hash.ZERO, header.commitment()),
        header);
  }
}
