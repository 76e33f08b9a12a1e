package io.hotshot4j.fuzz;

import io.hotshot4j.adaptor.AdaptorFuzz;
import io.hotshot4j.crypto.EvidenceFuzz;
import io.hotshot4j.crypto.KeyFilesFuzz;
import io.hotshot4j.crypto.KeyTableFuzz;
import io.hotshot4j.examples.sequencer.cli.OptionsFuzz;
import io.hotshot4j.examples.sequencer.http.HttpFuzz;
import io.hotshot4j.examples.sequencer.node.GenesisFileFuzz;
import io.hotshot4j.node.members.ChangesFuzz;
import io.hotshot4j.rollup.AnswersFuzz;
import io.hotshot4j.rollup.EventStreamFuzz;
import io.hotshot4j.storage.internal.EndsFileFuzz;
import io.hotshot4j.storage.internal.SnapshotFileFuzz;
import io.hotshot4j.storage.internal.StorageFuzz;
import io.hotshot4j.transport.cdn.internal.client.CdnClientFuzz;
import io.hotshot4j.transport.cdn.internal.protocol.CdnMessagesFuzz;
import io.hotshot4j.transport.cdn.internal.protocol.CdnStreamFuzz;
import io.hotshot4j.transport.cdn.internal.server.CdnServerFuzz;
import io.hotshot4j.transport.nats.internal.NatsMessagesFuzz;
import io.hotshot4j.transport.tcp.internal.pieces.TcpMessagesFuzz;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** All fuzz targets. */
enum Target {
  TYPES(TypesFuzz.class, TypesFuzz::fuzzerTestOneInput, TypesFuzz::seeds),
  CERTIFICATES(
      CertificatesFuzz.class, CertificatesFuzz::fuzzerTestOneInput, CertificatesFuzz::seeds),
  FRAMES(FramesFuzz.class, FramesFuzz::fuzzerTestOneInput, FramesFuzz::seeds),
  RECORDS(RecordsFuzz.class, RecordsFuzz::fuzzerTestOneInput, RecordsFuzz::seeds),
  STORAGE(StorageFuzz.class, StorageFuzz::fuzzerTestOneInput, StorageFuzz::seeds),
  SNAPSHOT_FILE(
      SnapshotFileFuzz.class, SnapshotFileFuzz::fuzzerTestOneInput, SnapshotFileFuzz::seeds),
  ENDS_FILE(EndsFileFuzz.class, EndsFileFuzz::fuzzerTestOneInput, EndsFileFuzz::seeds),
  KEY_FILES(KeyFilesFuzz.class, KeyFilesFuzz::fuzzerTestOneInput, KeyFilesFuzz::seeds),
  EVIDENCE(EvidenceFuzz.class, EvidenceFuzz::fuzzerTestOneInput, EvidenceFuzz::seeds),
  KEY_TABLE(KeyTableFuzz.class, KeyTableFuzz::fuzzerTestOneInput, KeyTableFuzz::seeds),
  SIGNATURES(SignaturesFuzz.class, SignaturesFuzz::fuzzerTestOneInput, SignaturesFuzz::seeds),
  CDN_MESSAGES(CdnMessagesFuzz.class, CdnMessagesFuzz::fuzzerTestOneInput, CdnMessagesFuzz::seeds),
  CDN_STREAM(CdnStreamFuzz.class, CdnStreamFuzz::fuzzerTestOneInput, CdnStreamFuzz::seeds),
  CDN_SERVER(CdnServerFuzz.class, CdnServerFuzz::fuzzerTestOneInput, CdnServerFuzz::seeds),
  CDN_CLIENT(CdnClientFuzz.class, CdnClientFuzz::fuzzerTestOneInput, CdnClientFuzz::seeds),
  TCP_MESSAGES(TcpMessagesFuzz.class, TcpMessagesFuzz::fuzzerTestOneInput, TcpMessagesFuzz::seeds),
  NATS_MESSAGES(
      NatsMessagesFuzz.class, NatsMessagesFuzz::fuzzerTestOneInput, NatsMessagesFuzz::seeds),
  HTTP(HttpFuzz.class, HttpFuzz::fuzzerTestOneInput, HttpFuzz::seeds),
  ROLLUP_API(RollupApiFuzz.class, RollupApiFuzz::fuzzerTestOneInput, RollupApiFuzz::seeds),
  GENESIS_FILE(GenesisFileFuzz.class, GenesisFileFuzz::fuzzerTestOneInput, GenesisFileFuzz::seeds),
  CHANGES(ChangesFuzz.class, ChangesFuzz::fuzzerTestOneInput, ChangesFuzz::seeds),
  OPTIONS(OptionsFuzz.class, OptionsFuzz::fuzzerTestOneInput, OptionsFuzz::seeds),
  NAMESPACES(NamespacesFuzz.class, NamespacesFuzz::fuzzerTestOneInput, NamespacesFuzz::seeds),
  PROOFS(ProofsFuzz.class, ProofsFuzz::fuzzerTestOneInput, ProofsFuzz::seeds),
  DOCUMENTS(DocumentsFuzz.class, DocumentsFuzz::fuzzerTestOneInput, DocumentsFuzz::seeds),
  STATE(StateFuzz.class, StateFuzz::fuzzerTestOneInput, StateFuzz::seeds),
  EVENT_STREAM(EventStreamFuzz.class, EventStreamFuzz::fuzzerTestOneInput, EventStreamFuzz::seeds),
  ROLLUP_ANSWERS(AnswersFuzz.class, AnswersFuzz::fuzzerTestOneInput, AnswersFuzz::seeds),
  STATE_PROOFS(StateProofsFuzz.class, StateProofsFuzz::fuzzerTestOneInput, StateProofsFuzz::seeds),
  TYPED(TypedFuzz.class, TypedFuzz::fuzzerTestOneInput, TypedFuzz::seeds),
  EXECUTION_BLOCKS(
      ExecutionBlocksFuzz.class,
      ExecutionBlocksFuzz::fuzzerTestOneInput,
      ExecutionBlocksFuzz::seeds),
  SETTLEMENT(SettlementFuzz.class, SettlementFuzz::fuzzerTestOneInput, SettlementFuzz::seeds),
  ADAPTOR(AdaptorFuzz.class, AdaptorFuzz::fuzzerTestOneInput, AdaptorFuzz::seeds),
  VID(VidFuzz.class, VidFuzz::fuzzerTestOneInput, VidFuzz::seeds),
  KEY_RECOVERY(KeyRecoveryFuzz.class, KeyRecoveryFuzz::fuzzerTestOneInput, KeyRecoveryFuzz::seeds);

  private final Class<?> type;
  private final Consumer<byte[]> action;
  private final Supplier<Map<String, byte[]>> seeds;

  Target(Class<?> type, Consumer<byte[]> action, Supplier<Map<String, byte[]>> seeds) {
    this.type = type;
    this.action = action;
    this.seeds = seeds;
  }

  /** The class the fuzzer drives. */
  Class<?> type() {
    return type;
  }

  /** One execution. */
  void run(byte[] input) {
    action.accept(input);
  }

  /** Real encodings, by name. */
  Map<String, byte[]> seeds() {
    return seeds.get();
  }

  /** Its name on a command line and in the file system. */
  String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
