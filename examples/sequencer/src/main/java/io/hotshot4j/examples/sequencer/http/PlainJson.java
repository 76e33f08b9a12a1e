package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespacedTransaction;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses submitted transactions in their usual JSON form, several times faster than a general
 * parser: two fields and no escapes. For anything else it returns null, and {@link SubmitBody}
 * reads or refuses it.
 */
final class PlainJson {
  private static final String NAMESPACE = "\"namespace\"";
  private static final String PAYLOAD = "\"payload\"";
  private static final int MAX_DIGITS = 20;

  private final byte[] text;
  private final int end;
  private int at;
  private long namespace;
  private ByteBuffer payload = ByteBuffer.allocate(0);

  /** Creates a parser over a heap buffer, whose position it leaves unchanged. */
  PlainJson(ByteBuffer body) {
    text = body.array();
    at = body.arrayOffset() + body.position();
    end = at + body.remaining();
  }

  @Nullable Transaction single(int maxPayloadBytes) {
    Transaction read = object();
    return isAtEnd() && payload.limit() <= maxPayloadBytes ? read : null;
  }

  @Nullable List<Transaction> batch() {
    if (!skip("[")) {
      return null;
    }
    List<Transaction> batch = new ArrayList<>();
    do {
      Transaction read = object();
      if (read == null || batch.size() == BatchLimits.TRANSACTIONS) {
        return null;
      }
      batch.add(read);
    } while (skip(","));
    return skip("]") && isAtEnd() ? batch : null;
  }

  private @Nullable Transaction object() {
    try {
      if (!skip("{") || !fields() || !skip("}")) {
        return null;
      }
    } catch (IllegalArgumentException e) {
      return null; // The namespace exceeds 64 bits, or the payload is not base64.
    }
    ByteBuffer bytes = ByteBuffer.allocate(NamespacedTransaction.PREFIX_LENGTH + payload.limit());
    return Transaction.of(Bytes.wrap(bytes.putLong(namespace).put(payload).array()));
  }

  private boolean fields() {
    return skip(NAMESPACE)
        ? namespace() && skip(",") && skip(PAYLOAD) && payload()
        : skip(PAYLOAD) && payload() && skip(",") && skip(NAMESPACE) && namespace();
  }

  private boolean namespace() {
    if (!skip(":")) {
      return false;
    }
    skipSpace();
    int from = at;
    while (at < end && at - from < MAX_DIGITS && text[at] >= '0' && text[at] <= '9') {
      at++;
    }
    namespace =
        Long.parseUnsignedLong(new String(text, from, at - from, StandardCharsets.US_ASCII));
    return text[from] != '0' || at - from == 1;
  }

  private boolean payload() {
    if (!skip(":") || !skip("\"")) {
      return false;
    }
    int quote = at;
    while (quote < end && text[quote] != '"') {
      quote++;
    }
    payload = Base64.getDecoder().decode(ByteBuffer.wrap(text, at, quote - at));
    at = quote;
    return skip("\"");
  }

  private boolean skip(String token) {
    skipSpace();
    for (int i = 0; i < token.length(); i++) {
      if (at + i == end || text[at + i] != token.charAt(i)) {
        return false;
      }
    }
    at += token.length();
    return true;
  }

  private void skipSpace() {
    while (at < end
        && (text[at] == ' ' || text[at] == '\n' || text[at] == '\r' || text[at] == '\t')) {
      at++;
    }
  }

  private boolean isAtEnd() {
    skipSpace();
    return at == end;
  }
}
