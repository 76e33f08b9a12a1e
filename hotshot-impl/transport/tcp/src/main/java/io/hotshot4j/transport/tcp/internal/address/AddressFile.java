package io.hotshot4j.transport.tcp.internal.address;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Remembers where this node listened and where its peers do. Everything in it can be learnt again,
 * so a file that cannot be read or written is reported and otherwise ignored.
 */
public final class AddressFile {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(AddressFile.class);

  private static final String MAGIC = "HS4JPEER";
  private static final int FORMAT = 1;
  private static final int RECORD_BYTES = 4 << 10;

  /** The maximum number of records in the file: enough for a committee and the next one. */
  private static final int MAX_RECORDS = 2 * Committee.MAX_MEMBERS + 1;

  /** The file's content. The records are not verified. */
  public record Content(Endpoint listened, List<AddressRecord> records) {}

  private AddressFile() {}

  public static Optional<Content> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(decode(Bytes.wrap(in.readNBytes(MAX_RECORDS * RECORD_BYTES))));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException | DecodeException e) {
      LOG.get()
          .warn(
              "cannot read the peers' addresses from {}: {}. The node learns them again, and"
                  + " may listen on another port. Unless it reaches the CDN server or a configured"
                  + " peer, give it a running member's address ({})",
              file,
              FailureText.describe(e),
              MeshAdviceNames.PEERS);
      return Optional.empty();
    }
  }

  private static Content decode(Bytes bytes) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(bytes);
    if (!reader.raw(MAGIC.length()).equals(Bytes.ofUtf8(MAGIC)) || reader.i32() != FORMAT) {
      throw new DecodeException("it is not an address file of format " + FORMAT);
    }
    Endpoint listened = Endpoint.read(reader);
    List<AddressRecord> records = new ArrayList<>();
    for (int left = reader.count(MAX_RECORDS, "number of records"); left > 0; left--) {
      records.add(AddressRecord.decode(reader.bytes(RECORD_BYTES, "length of a record")));
    }
    reader.end();
    return new Content(listened, records);
  }

  /** Replaces the file atomically. */
  public static void write(Path file, Content content) {
    CanonicalWriter writer = new CanonicalWriter(1024).raw(Bytes.ofUtf8(MAGIC)).i32(FORMAT);
    content.listened().write(writer);
    writer.i32(content.records().size());
    content.records().forEach(record -> writer.bytes(record.encoded()));
    try {
      DurableFiles.rewrite(file, out -> out.write(writer.toBytes().toByteArray()));
    } catch (IOException e) {
      LOG.get()
          .warn(
              "cannot store the peers' addresses in {}: {}. A restart will lose them; check the"
                  + " directory's permissions and free space",
              file,
              FailureText.describe(e));
    }
  }
}
