package io.hotshot4j.engine;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.engine.scripted.Quirk;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.engine.scripted.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts members, and closes them after the test. */
final class DrivenMembers implements AfterEachCallback {
  private static final List<ProposedBlock> FOREIGN = buildChain();

  private final List<DrivenMember> started = new ArrayList<>();

  private static List<ProposedBlock> buildChain() {
    try (var leader = new DrivenMember(Setup.prague(), false, _ -> {})) {
      List<ProposedBlock> blocks = new ArrayList<>();
      for (int view = 1; view <= 3; view++) {
        leader.client.send(Transactions.transfer(view));
        blocks.add(leader.lead(view));
      }
      return List.copyOf(blocks);
    }
  }

  /** Block 1, 2 or 3 of another member. Its view and the nonce of its transfer are that number. */
  static ProposedBlock foreign(int number) {
    return FOREIGN.get(number - 1);
  }

  /** Starts a member on Prague. */
  DrivenMember start(Quirk... quirks) {
    return start(Setup.prague().withQuirks(Set.of(quirks)));
  }

  DrivenMember start(Setup setup) {
    return start(setup, _ -> {});
  }

  DrivenMember start(Setup setup, Consumer<EngineApplication.Builder> settings) {
    return keep(new DrivenMember(setup, false, settings));
  }

  DrivenMember startRelaying(Quirk... quirks) {
    return keep(new DrivenMember(Setup.prague().withQuirks(Set.of(quirks)), true, _ -> {}));
  }

  private DrivenMember keep(DrivenMember member) {
    started.add(member);
    return member;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    started.forEach(DrivenMember::close);
  }
}
