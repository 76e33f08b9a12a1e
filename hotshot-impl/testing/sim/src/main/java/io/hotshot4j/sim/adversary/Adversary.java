package io.hotshot4j.sim.adversary;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.core.internal.MessageEpochLookup;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.net.SimNetwork;
import io.hotshot4j.sim.world.Cluster;
import io.hotshot4j.sim.world.Incarnation;
import io.hotshot4j.sim.world.Mouth;
import io.hotshot4j.sim.world.World;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Controls all Byzantine members. It sees every message and may reuse any signature it has seen,
 * but signs only with its own keys. It follows the protocol enough to influence the run.
 */
public final class Adversary {

  private final World world;
  private final SimNetwork network;
  private final Cluster cluster;
  private final Dice dice;
  private final NavigableMap<Epoch, Front> fronts = new TreeMap<>();
  private boolean stopped;

  /** The adversary's part in one epoch. */
  private record Front(Campaign campaign, Saboteur saboteur, CommitAttacks commits) {}

  public Adversary(World world, SimNetwork network, Cluster cluster, Dice dice) {
    this.world = world;
    this.network = network;
    this.cluster = cluster;
    this.dice = dice;
    this.stopped = world.byzantine.isEmpty();
    onEpoch(world.latest());
  }

  /** Takes control of the Byzantine members of the next epoch. */
  public void onEpoch(Membership membership) {
    Knowledge previous =
        fronts.isEmpty() ? null : fronts.lastEntry().getValue().campaign().knowledge();
    Campaign campaign = new Campaign(world, membership, network, cluster, dice);
    if (stopped) {
      campaign.stop();
    }
    fronts.put(
        membership.epoch(),
        new Front(
            campaign,
            new Saboteur(world, membership, network, cluster, campaign.knowledge(), previous, dice),
            new CommitAttacks(world, membership, network, campaign.knowledge())));
  }

  public void stop() {
    stopped = true;
    fronts.values().forEach(front -> front.campaign().stop());
  }

  /** Starts the adversary's periodic actions. */
  public void tick() {
    if (!stopped) {
      fronts.values().forEach(front -> front.campaign().tick(front.saboteur()));
      fronts.lastEntry().getValue().commits().tick();
      world.time.after(campaign(Epoch.FIRST).span(0.02, 0.3), this::tick);
    }
  }

  /** Observes a message from an honest node, whatever its recipient. */
  public void overhear(int from, Message message) {
    if (!stopped) {
      Front front = front(epochOf(from, message));
      front.campaign().overhear(from, message);
      front.commits().overhear(from, message);
    }
  }

  /** Returns whether the network drops a message on the adversary's behalf. */
  public boolean drops(int to, Message message) {
    return campaign(MessageEpochLookup.of(message, fronts.lastKey())).drops(to, message);
  }

  /** Handles a message addressed to a Byzantine member. */
  public void receive(int from, int member, Message message) {
    campaign(epochOf(from, message)).receive(from, member, message);
  }

  /** Returns the sender that alters the outgoing messages of a {@code TRAITOR} node. */
  public Mouth mouthOf(int node, Dice own) {
    Map<Epoch, Mouth> mouths = new HashMap<>();
    Function<Message, Mouth> mouth =
        message ->
            mouths.computeIfAbsent(
                epochOf(node, message), epoch -> campaign(epoch).mouthOf(node, own));
    return new Mouth() {
      @Override
      public void broadcast(Message message) {
        if (message instanceof CommitVote vote) {
          front(vote.epoch()).commits().cast(world.nodes.get(node), vote.view(), vote.leaf());
        } else {
          mouth.apply(message).broadcast(message);
        }
      }

      @Override
      public void send(int to, Message message) {
        mouth.apply(message).send(to, message);
      }
    };
  }

  /** Returns the epoch that a message names, or else that of its sender. */
  private Epoch epochOf(int from, Message message) {
    Incarnation running = world.nodes.get(from).running();
    return MessageEpochLookup.of(message, running == null ? fronts.lastKey() : running.epoch());
  }

  private Campaign campaign(Epoch epoch) {
    return front(epoch).campaign();
  }

  private Front front(Epoch epoch) {
    return Objects.requireNonNull(fronts.get(epoch));
  }
}
