package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.exec.CallResult;
import io.hotshot4j.state.internal.receipt.CallSearch;
import io.hotshot4j.state.internal.receipt.ReceiptLog;
import io.hotshot4j.state.internal.receipt.ReceiptRanges;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.CallPage;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.QueryResult;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import io.hotshot4j.state.typed.Query;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Serves the reads whose cost an untrusted client controls: queries, simulations and reads of
 * receipts. They have their own queue and threads. Thread-safe.
 */
public final class UntrustedQueryExecutor<R> {
  private final FrontendContext<R> node;
  private final ConsistentReads reads;
  private final CallSearch search = new CallSearch();
  private final ReceiptRanges ranges = new ReceiptRanges();

  UntrustedQueryExecutor(FrontendContext<R> node, ConsistentReads reads) {
    this.node = node;
    this.reads = reads;
  }

  /**
   * Returns the read queue for untrusted clients. Callers must run this class's queries,
   * simulations and searches through it.
   */
  public ConsistentReads reads() {
    return reads;
  }

  public <A> QueryResult<A> answer(StateView state, Query<A> query) {
    return new QueryResult<>(node.application().answer(state, query), state.height(), false);
  }

  public Applied<R> simulate(StateView state, PublicKey client, Transaction call) {
    Admission admission = node.application().admissions().check(client, List.of(call)).getFirst();
    if (!admission.isAccepted()) {
      throw RequestSubmitter.refusal(admission, false);
    }
    BlockHeight height = state.height();
    Membership members = node.engine().epochs().at(height.next());
    BlockContext blockContext =
        new BlockContext(
            Hash.ZERO, height.next(), node.now(), members, members.root().view().next());
    CallResult<R> result = node.application().simulate(state, blockContext, client, call);
    return switch (result.status()) {
      case DONE -> PendingCall.success(height, result);
      case REFUSED, THREW -> throw PendingCall.failure(height, result);
      case LATER ->
          throw new RequestException(
              Reason.REFUSED, false, "the state machine would postpone the transaction");
    };
  }

  public QueryResult<CallPage> calls(
      StateView state, Bytes subject, Optional<String> cursor, int limit) {
    CallPage page = fromReceipts(log -> search.page(log, state.height(), subject, cursor, limit));
    return new QueryResult<>(page, state.height(), false);
  }

  public List<BlockReceipt> receipts(StateView state, BlockHeight from, int limit) {
    return fromReceipts(log -> ranges.page(log, from, state.height(), limit));
  }

  private interface ReceiptRead<T> {
    T run(ReceiptLog log) throws IOException;
  }

  private <T> T fromReceipts(ReceiptRead<T> read) {
    try {
      return read.run(
          node.application()
              .confirmedReceipts()
              .orElseThrow(() -> new IOException("the state is not confirmed")));
    } catch (IOException e) {
      throw new RequestException(
          Reason.UNAVAILABLE, false, "cannot read the receipts: " + e.getMessage());
    }
  }
}
