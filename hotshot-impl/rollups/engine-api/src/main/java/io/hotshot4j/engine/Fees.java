package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.engine.BlockRules.Place;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Determines who receives a block's fees, under one of two sets of rules. Under the first, {@link
 * FeeRecipients} derives the recipient from the proposer. Under the second, the leader names any
 * address, its fee address. A block's {@code prevRandao} shows which rules it follows, and a chain
 * that has switched to the second keeps them. Thread-safe.
 */
final class Fees {
  private static final Logger LOG = LoggerFactory.getLogger(Fees.class);
  private static final int SURVEYS_BEFORE_WARNING = 30;

  /**
   * The number of consecutive checks, one a second, that must find all members approving before a
   * leader proposes the switch to leader-chosen fee addresses. The voters learn of the last
   * approval up to two checks after the leader.
   */
  private static final int SURVEYS_BEFORE_SWITCH = 4;

  /**
   * The version that a genesis records if its leaders may choose their fee addresses from the first
   * block on.
   */
  static final GenesisRulesAndMachineVersion SECOND_RULES = new GenesisRulesAndMachineVersion(2, 1);

  private final boolean isFromGenesis;
  private final FeeRecipients recipients;
  private final Optional<Bytes> address;

  /**
   * The backoff between proposals of the switch to leader-chosen fee addresses, so that a member
   * that approves but does not vote cannot cost each leader its view.
   */
  private final Interval attempts;

  private final Interval warnings;

  /**
   * Why this member neither proposes the switch to leader-chosen fee addresses nor votes for it;
   * empty if all members approve.
   */
  private volatile Optional<String> obstacle =
      Optional.of("no member is known to approve the switch");

  private volatile boolean proposesSwitch;

  // The following fields are used only by onSurvey, on one thread.
  private long unanimous;
  private long surveys;
  private boolean hasLoggedSwitch;

  Fees(Genesis genesis, FeeRecipients recipients, Optional<Bytes> address, InstantSource clock) {
    this.isFromGenesis = GenesisRulesAndMachineVersion.of(genesis).rules() >= SECOND_RULES.rules();
    this.recipients = recipients;
    this.address = address;
    this.attempts = Interval.doubling(30, 3600, clock);
    this.warnings = Interval.ofSeconds(3600, clock);
  }

  /** Returns whether leaders may choose the fee recipient of the blocks after {@code parent}. */
  boolean allowsAddressesAfter(Optional<Tip> parent) {
    return isFromGenesis || parent.filter(Tip::hasSecondRules).isPresent();
  }

  /**
   * Returns the payload attributes, including the fee recipient, for the block that this member
   * builds on {@code parent}.
   */
  Attributes own(Tip parent, Place place, long timestamp) {
    boolean isSecond =
        allowsAddressesAfter(Optional.of(parent)) || (proposesSwitch && attempts.isOver());
    return attributes(place, timestamp, isSecond, address);
  }

  /**
   * Returns the payload attributes that a proposed block must have, for comparison with its {@code
   * actual} ones. Any block may validly switch the chain to leader-chosen fee addresses.
   */
  Attributes expected(Tip parent, Place place, Attributes actual) {
    boolean isSecond =
        allowsAddressesAfter(Optional.of(parent)) || actual.hasSecondRules(place.view());
    return attributes(place, actual.timestamp(), isSecond, Optional.of(actual.feeRecipient()));
  }

  private Attributes attributes(
      Place place, long timestamp, boolean isSecond, Optional<Bytes> named) {
    Bytes recipient =
        named.filter(_ -> isSecond).orElseGet(() -> recipients.of(place.epoch(), place.proposer()));
    return Attributes.of(timestamp, recipient, place.view(), place.parentLeaf(), isSecond);
  }

  /**
   * Returns why this member withholds its vote from a valid block that switches the chain to
   * leader-chosen fee addresses; empty if it does not switch, or if all members approve. A block
   * that switches also delays this member's own next attempt.
   */
  Optional<String> onProposed(Tip parent, Tip block) {
    if (allowsAddressesAfter(Optional.of(parent)) || !block.hasSecondRules()) {
      return Optional.empty();
    }
    var _ = attempts.begin();
    return obstacle;
  }

  /**
   * Updates, from the approvals that the members announce, whether this member proposes and votes
   * for the switch to leader-chosen fee addresses. Called once a second.
   *
   * @param decided the latest decided block, if it is known
   */
  void onSurvey(Survey survey, Optional<Tip> decided) {
    List<Integer> missing =
        survey.members(notice -> notice.filter(Notice::approvesFeeAddresses).isEmpty());
    Optional<String> found =
        missing.isEmpty()
            ? Optional.empty()
            : Optional.of("the switch lacks the approval of " + survey.names(missing));
    obstacle = found;
    unanimous = found.isEmpty() ? unanimous + 1 : 0;
    proposesSwitch = unanimous >= SURVEYS_BEFORE_SWITCH;
    if (allowsAddressesAfter(decided)) {
      if (!hasLoggedSwitch) {
        LOG.info("the chain allows fee addresses");
      }
      hasLoggedSwitch = true;
    } else if (decided.isPresent()
        && ++surveys >= SURVEYS_BEFORE_WARNING
        && (address.isPresent() || missing.size() < survey.committee().size())
        && found.isPresent()
        && warnings.begin()) {
      LOG.atLevel(address.isPresent() ? Level.WARN : Level.INFO)
          .log(
              "fee addresses are not in effect yet: {}. Complete the upgrade on those"
                  + " members; see doc/upgrading.md#switch-an-evm-chain-to-fee-addresses",
              found.get());
    }
  }
}
