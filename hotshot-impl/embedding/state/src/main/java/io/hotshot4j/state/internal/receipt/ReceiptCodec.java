package io.hotshot4j.state.internal.receipt;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.state.internal.exec.CallResult;
import io.hotshot4j.state.internal.exec.SpeculativeState;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.CallReceipt;
import io.hotshot4j.state.receipt.CallReceipt.Status;
import io.hotshot4j.state.receipt.MessageReceipt;
import io.hotshot4j.state.receipt.PastCall;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The stored form of a receipt. Requests are copied whole, and a call that is done without events
 * adds nothing, so that encoding costs almost nothing per call. Messages from L1 are numbered
 * before the calls.
 */
final class ReceiptCodec {
  /**
   * The maximum size of a stored receipt, which must fit in an array. A larger one is dropped,
   * because a decided block must be applied however many events it has emitted. The default work
   * limits allow less than a twentieth of this.
   */
  static final int MAX_BYTES = 2_000 << 20;

  private static final int MAX_REASON_CHARS = 1024;
  private static final int END_OF_OUTCOMES = -1;
  private static final Ending PLAIN = new Ending(Status.DONE, Optional.empty(), List.of());

  private record OfBlock(
      BlockHeight height,
      Instant time,
      List<Event> beginEvents,
      List<MessageReceipt> l1Messages,
      List<CallReceipt> calls,
      List<Event> endEvents)
      implements BlockReceipt {}

  private record OfMessage(
      L1Message message, Optional<String> failure, Optional<Withdrawal> refund, List<Event> events)
      implements MessageReceipt {}

  private record Ending(Status status, Optional<String> reason, List<Event> events) {}

  private record Listed(int index, CallResult<?> result) {}

  private ReceiptCodec() {}

  /** Returns the receipt, or no bytes if it would exceed {@link #MAX_BYTES}. */
  static <R> Bytes encode(Payload payload, SpeculativeState<R> layer) {
    List<Transaction> requests = payload.transactions();
    long length =
        Long.BYTES + length(layer.beginEvents()) + length(layer.endEvents()) + Integer.BYTES;
    length += requests.stream().mapToLong(Payload::encodedLength).sum();
    List<Listed> listed = new ArrayList<>();
    List<List<? extends CallResult<?>>> groups = new ArrayList<>(1 + layer.executed().size());
    layer.delivery().ifPresent(delivery -> groups.add(delivery.results()));
    layer.executed().forEach(request -> groups.add(request.results()));
    int index = 0;
    for (List<? extends CallResult<?>> results : groups) {
      for (CallResult<?> result : results) {
        if (result.status() != CallResult.Status.DONE || !result.events().isEmpty()) {
          listed.add(new Listed(index, result));
          length += 2 * Integer.BYTES + 1 + reason(result).length() + length(result.events());
        }
        index++;
      }
    }
    if (length > MAX_BYTES) {
      return Bytes.EMPTY;
    }
    // The exact size, because a backend on the heap keeps the whole array.
    CanonicalWriter writer = new CanonicalWriter((int) length).i64(layer.slot().millis());
    write(writer, layer.beginEvents());
    write(writer, layer.endEvents());
    for (Listed call : listed) {
      writer.i32(call.index()).u8(status(call.result()).ordinal()).bytes(reason(call.result()));
      write(writer, call.result().events());
    }
    writer.i32(END_OF_OUTCOMES);
    requests.forEach(request -> writer.bytes(request.bytes()));
    return writer.toBytes();
  }

  private static long length(List<Event> events) {
    long length = Integer.BYTES;
    for (Event event : events) {
      length += 2L * Integer.BYTES + Bytes.ofUtf8(event.type()).length() + event.data().length();
    }
    return length;
  }

  private static Status status(CallResult<?> result) {
    return switch (result.status()) {
      case DONE -> Status.DONE;
      case LATER -> Status.POSTPONED;
      case REFUSED -> Status.REFUSED;
      case THREW -> Status.THREW;
    };
  }

  private static Bytes reason(CallResult<?> result) {
    String reason = Objects.requireNonNullElse(result.reason(), "");
    return Bytes.ofUtf8(reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS)));
  }

  private static void write(CanonicalWriter writer, List<Event> events) {
    writer.i32(events.size());
    for (Event event : events) {
      writer.bytes(Bytes.ofUtf8(event.type())).bytes(event.data());
    }
  }

  static BlockReceipt decode(BlockHeight height, Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    Instant time = Instant.ofEpochMilli(reader.i64());
    List<Event> begin = events(reader);
    List<Event> end = events(reader);
    Map<Integer, Ending> endings = new HashMap<>();
    for (int index = reader.i32(); index != END_OF_OUTCOMES; index = reader.i32()) {
      endings.put(index, ending(reader));
    }
    List<Transaction> payload = new ArrayList<>();
    while (reader.remaining() > 0) {
      payload.add(Transaction.of(bytes(reader)));
    }
    List<MessageReceipt> messages = new ArrayList<>();
    for (L1Message message :
        L1EntryCodec.entry(payload).map(entry -> entry.batch().messages()).orElse(List.of())) {
      messages.add(receipt(message, endings.getOrDefault(messages.size(), PLAIN)));
    }
    List<CallReceipt> calls = new ArrayList<>();
    for (Transaction each : L1EntryCodec.requests(payload)) {
      SignedRequest request = SignedRequest.decode(each);
      for (Transaction call : request.calls()) {
        Ending how = endings.getOrDefault(messages.size() + calls.size(), PLAIN);
        calls.add(
            new PastCall(
                request.id(),
                height,
                time,
                new PublicKey(Bytes.wrap(request.client().encoded().toByteArray())),
                request.sequence(),
                // A copy, so that a subscriber that keeps one call does not keep the whole block.
                Transaction.of(Bytes.wrap(call.bytes().toByteArray())),
                how.status(),
                how.reason(),
                how.events()));
      }
    }
    return new OfBlock(height, time, begin, List.copyOf(messages), List.copyOf(calls), end);
  }

  /**
   * Returns the receipt of an L1 message. The only event that is stored with a failed deposit is
   * its refund.
   */
  private static MessageReceipt receipt(L1Message message, Ending how) throws DecodeException {
    if (how.status() == Status.DONE) {
      return new OfMessage(message, Optional.empty(), Optional.empty(), how.events());
    }
    Optional<String> failure = Optional.of(how.reason().orElse(""));
    if (message.gwei() == 0 || how.events().isEmpty()) {
      return new OfMessage(message, failure, Optional.empty(), how.events());
    }
    Withdrawal refund = Withdrawal.read(new CanonicalReader(how.events().getFirst().data()));
    return new OfMessage(message, failure, Optional.of(refund), List.of());
  }

  private static Ending ending(CanonicalReader reader) throws DecodeException {
    int status = reader.u8();
    if (status >= Status.values().length) {
      throw new DecodeException("unknown status " + status);
    }
    Optional<String> reason = Optional.of(bytes(reader).utf8()).filter(text -> !text.isEmpty());
    return new Ending(Status.values()[status], reason, events(reader));
  }

  private static List<Event> events(CanonicalReader reader) throws DecodeException {
    List<Event> events = new ArrayList<>();
    for (int left = reader.count(reader.remaining(), "number of events"); left > 0; left--) {
      try {
        events.add(new Event(bytes(reader).utf8(), Bytes.wrap(bytes(reader).toByteArray())));
      } catch (IllegalArgumentException e) {
        throw new DecodeException(String.valueOf(e.getMessage()));
      }
    }
    return List.copyOf(events);
  }

  private static Bytes bytes(CanonicalReader reader) throws DecodeException {
    return reader.bytes(reader.remaining(), "length of a field");
  }
}
