package io.hotshot4j.adaptor;

import io.hotshot4j.adaptor.internal.AdaptorClients;
import io.hotshot4j.adaptor.internal.CursorReader;
import io.hotshot4j.adaptor.internal.Identity;
import io.hotshot4j.adaptor.internal.Namespace;
import io.hotshot4j.adaptor.internal.Phases;
import io.hotshot4j.adaptor.internal.RollupTransactionScan;
import io.hotshot4j.adaptor.internal.StateBatches;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.FinalityPoller;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.shared.LightClientCalls;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads the rollup's contract on L1 for an adaptor, and posts batches to it. It does neither until
 * it has checked that the contract belongs to this rollup.
 */
final class ContractLink {
  private final L1Client l1;
  private final WriterSettings settings;
  private final Hash genesis;
  private final Namespace source;
  private final long namespace;
  private final Optional<Long> expectedHeight;
  private final FinalityPoller poller;
  private volatile Optional<Long> firstHeight = Optional.empty();
  private volatile Optional<BatchWriter> writer = Optional.empty();

  ContractLink(
      L1Client l1,
      WriterSettings settings,
      Hash genesis,
      Namespace source,
      long namespace,
      Optional<Long> expectedHeight) {
    this.l1 = l1;
    this.settings = settings;
    this.genesis = genesis;
    this.source = source;
    this.namespace = namespace;
    this.expectedHeight = expectedHeight;
    CursorReader reader = new CursorReader(settings.contract(), OpaqueData.batches(source)::parts);
    poller =
        new FinalityPoller(
            l1,
            Optional.of(settings.interval()),
            (provider, known, found) -> {
              firstHeight();
              reader.read(provider, known, found);
            });
  }

  /**
   * Reads which rollup and network the contract at an address belongs to. At least one L1 provider
   * must answer, and all that do must agree.
   */
  static Identity identify(L1Client l1, EthereumAddress address) throws IOException {
    Set<Identity> answers = new HashSet<>();
    List<String> problems = new ArrayList<>();
    for (Rpc provider : l1.patientProviders()) {
      try {
        answers.add(Identity.read(provider, address, "check the address and the provider's chain"));
      } catch (IOException e) {
        problems.add(FailureText.text(e));
      }
    }
    if (answers.size() != 1) {
      throw new IOException(
          answers.isEmpty()
              ? "cannot read the rollup contract: " + String.join("; ", problems)
              : "the L1 providers describe different contracts at " + address);
    }
    Identity identity = answers.iterator().next();
    if (identity.isOfRelease2()) {
      throw new IOException(
          address + " was deployed with release 2, for an EVM rollup: deploy a new contract");
    }
    return identity;
  }

  /**
   * Returns the height of the rollup's first HotShot block, as its L1 contract records it. Until a
   * call has succeeded, each one checks that the contract belongs to this rollup.
   */
  long firstHeight() throws IOException {
    if (firstHeight.isEmpty()) {
      Identity found = identify(l1, settings.contract());
      Identity own =
          new Identity(
              settings.contract(),
              namespace,
              Optional.of(genesis),
              expectedHeight.or(found::firstHeight));
      if (!found.equals(own)) {
        throw new IOException(
            "the contract %s is for %s, but this adaptor for %s"
                .formatted(found.address(), describe(found), describe(own)));
      }
      firstHeight = found.firstHeight();
    }
    return firstHeight.orElseThrow();
  }

  private static String describe(Identity rollup) {
    return "namespace %s of network %s from height %d"
        .formatted(
            Long.toUnsignedString(rollup.namespace()),
            rollup.genesis().orElseThrow(),
            rollup.firstHeight().orElseThrow());
  }

  /**
   * Starts polling the rollup contract's finalized progress on L1 and, if there is an account to
   * pay for them, posting batches to it.
   */
  void start(
      CloseableStack parts,
      HotShotClient hotshot,
      Optional<Payer> payer,
      Supplier<List<URI>> nodes,
      Optional<Path> storage) {
    if (payer.isPresent()) {
      LightClientCalls calls = parts.add(AdaptorClients.lightClientCalls(hotshot, nodes, l1));
      RollupTransactionScan.Filter all = () -> _ -> true;
      RollupTransactionScan transactionScan =
          new RollupTransactionScan(RollupTransactionScan.of(source), () -> all);
      Batches states =
          new StateBatches(source.height(), transactionScan, calls::update, settings.maxStateAge());
      Phases phases = new Phases(payer.get(), checked(OpaqueData.batches(source)), checked(states));
      writer = Optional.of(parts.add(phases.startWriter(l1, settings, calls, storage)));
    }
    parts.add(poller).start();
  }

  private Batches checked(Batches batches) {
    return contract -> {
      firstHeight();
      return batches.next(contract);
    };
  }

  long finalizedUntil() {
    return poller.finalizedUntil();
  }

  String problem() {
    return writer.map(BatchWriter::problem).filter(it -> !it.isEmpty()).orElseGet(poller::problem);
  }
}
