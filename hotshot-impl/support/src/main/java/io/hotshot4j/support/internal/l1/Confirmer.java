package io.hotshot4j.support.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.Problems;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends {@link ConfirmCalls} from a writer's account. Its failures delay no batch or state. */
final class Confirmer {
  private static final Logger LOG = LoggerFactory.getLogger(Confirmer.class);

  private final ConfirmCalls confirmations;
  private final Account account;
  private volatile String problem = "";

  Confirmer(ConfirmCalls confirmations, Account account) {
    this.confirmations = confirmations;
    this.account = account;
  }

  /** Returns why the inbox cannot be confirmed, or an empty string. */
  String problem() {
    return problem;
  }

  void round(Rpc provider) throws InterruptedException {
    try {
      Optional<Bytes> call = confirmations.next(provider);
      if (call.isPresent()) {
        Json receipt =
            new Deployer(provider, account)
                .transact(Optional.of(confirmations.inbox()), call.get());
        LOG.info(
            "inbox confirmed in L1 transaction {} for {} gas",
            receipt.field("transactionHash").hash(),
            receipt.field("gasUsed").counter());
      }
      problem = "";
    } catch (IOException | IllegalArgumentException e) {
      String now = "cannot confirm the inbox " + confirmations.inbox() + ": " + Problems.text(e);
      if (!Problems.isSame(now, problem) && !Thread.currentThread().isInterrupted()) {
        LOG.warn("{}", now);
      }
      problem = now;
    }
  }
}
