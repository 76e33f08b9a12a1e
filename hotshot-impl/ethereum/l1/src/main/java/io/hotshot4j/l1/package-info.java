/**
 * Follows L1: a chain records finalized L1 blocks, and delivers the messages of an inbox contract
 * once and in order.
 *
 * <p>Committee members read L1 only to sign batches of these messages. An {@link
 * io.hotshot4j.l1.L1Follower} collects a quorum's signatures on a batch, the leader's application
 * puts the resulting {@link io.hotshot4j.l1.L1Entry} into a block, and every node checks it with
 * {@link io.hotshot4j.l1.L1Rules}, which never calls L1.
 *
 * <p>An application with its own block format decides where a block has its entry, and what a
 * message does. It keeps the {@code L1Position} (how far it has read the inbox) in its state and
 * its snapshots, and takes these steps:
 *
 * <ol>
 *   <li>Build an {@code L1Follower}. With hotshot-node, add {@code
 *       NodeExtension.following(follower)}. Otherwise give the engine {@code
 *       follower.wrap(transport)}, and call {@code follower.start} once the engine runs.
 *   <li>In {@code build}, add {@code follower.entry(parentPosition, committee)} if there is one,
 *       unless the block ends its epoch. Reserve its space first; {@code L1Entry.maxBytes} is the
 *       largest size.
 *   <li>In {@code validate}, reject a block if {@code L1Rules.objectionTo} objects to its entry, if
 *       it has two entries, or if it has one and ends its epoch. Never require an entry, and never
 *       ask a provider or the follower.
 *   <li>To execute an entry, apply its messages in order, and store {@code batch.position()}. A
 *       message is untrusted input. If any content can make the block invalid, that message blocks
 *       the queue permanently.
 *   <li>Call {@code follower.onDecided(position)} before {@code follower.start}, after a restore,
 *       and in {@code onDecide}. The follower does nothing without it.
 * </ol>
 *
 * <p>Keep clients from submitting anything that reads as an entry. In tests, implement {@code
 * L1Source} with entries that the test signs.
 */
@NullMarked
package io.hotshot4j.l1;

import org.jspecify.annotations.NullMarked;
