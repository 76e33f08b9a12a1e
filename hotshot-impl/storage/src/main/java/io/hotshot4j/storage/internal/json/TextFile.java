package io.hotshot4j.storage.internal.json;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/** Reads and writes small text files. */
public final class TextFile {
  private TextFile() {}

  /** Reads UTF-8, or UTF-16 with a byte order mark. The file may be a pipe. */
  public static String read(Path file, int maxBytes) throws IOException {
    ByteBuffer bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = ByteBuffer.wrap(in.readNBytes(maxBytes + 1));
    }
    if (bytes.remaining() > maxBytes) {
      throw new IOException("it is longer than " + maxBytes + " bytes");
    }
    char mark = bytes.remaining() < 2 ? 0 : bytes.getChar(0);
    Charset charset =
        mark == 0xfeff || mark == 0xfffe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    CharBuffer decoded = CharBuffer.allocate(bytes.remaining());
    boolean failed = charset.newDecoder().decode(bytes, decoded, true).isError();
    String text = decoded.flip().toString();
    int zero = text.indexOf(0); // UTF-16 without a mark has zeros.
    if (failed || zero >= 0) {
      long line = lineAfter(zero < 0 ? text : text.substring(0, zero));
      throw new IOException("line " + line + " is not " + charset + ": save the file as UTF-8");
    }
    return text;
  }

  /** Returns the line number of the character that follows a text. */
  static long lineAfter(String text) {
    return (text + " ").lines().count();
  }

  /** Creates or replaces a file, atomically and durably. */
  public static void write(Path file, String text) throws IOException {
    Path draft = file.resolveSibling("." + UUID.randomUUID() + ".new");
    try {
      Files.writeString(draft, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (FileChannel directory = FileChannel.open(file.toAbsolutePath().resolveSibling(""))) {
        directory.force(true);
      }
    }
  }
}
