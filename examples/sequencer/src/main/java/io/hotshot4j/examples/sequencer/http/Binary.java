package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.program.internal.http.Preferences;
import io.hotshot4j.program.internal.http.WholeBody;
import io.hotshot4j.query.ArchivedBlock;
import io.javalin.http.Context;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes responses in the canonical binary encodings, for clients that ask for them. */
final class Binary {
  private static final String TYPE = "application/octet-stream";

  private Binary() {}

  /**
   * Returns whether the request prefers binary to JSON, or names binary and ranks both equally.
   * Also adds {@code Accept} to the response's {@code Vary} header.
   */
  static boolean isWanted(Context context) {
    @Nullable String others = context.res().getHeader("Vary");
    if (others == null) {
      context.header("Vary", "Accept");
    } else if (!others.startsWith("Accept, ")) {
      context.header("Vary", "Accept, " + others);
    }
    return new Preferences(context, "Accept").prefersBinary();
  }

  /**
   * Writes a binary response body before returning, so that the write counts against any
   * concurrency limit around the calling handler.
   */
  static void write(Context context, Bytes bytes) throws IOException {
    context.res().setCharacterEncoding(null);
    context.contentType(TYPE);
    WholeBody.write(context, bytes.toByteArray());
  }

  /** Writes a block without its payload: leaf, header, and the length-prefixed commit proof. */
  static CanonicalWriter leaf(CanonicalWriter writer, ArchivedBlock block) {
    return block.block().write(writer).bytes(block.encodedProof().orElse(Bytes.EMPTY));
  }
}
