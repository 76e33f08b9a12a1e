/**
 * The SPI of the replicated application, which builds, validates and applies blocks.
 *
 * <p>Every {@link io.hotshot4j.api.app.Application} must follow these rules:
 *
 * <ul>
 *   <li><b>A1</b> {@code validate} is a deterministic function of the block and its parent's state.
 *       It uses no clock, no randomness and no I/O that may differ between nodes. It may use the
 *       block's timestamp and proposer.
 *   <li><b>A2</b> {@code build} may be nondeterministic.
 *   <li><b>A3</b> A block that {@code build} produces passes {@code validate} on the same parent.
 *   <li><b>A4</b> Each decided block takes effect exactly once, even across restarts. {@code
 *       onStart} returns the last height whose effects were kept. After a crash, {@code onDecide}
 *       may receive the last applied block again and must not apply it twice. This holds even if
 *       {@code onStart} has returned its height.
 *   <li><b>A5</b> {@code restore} replaces the state only if the snapshot's state commitment equals
 *       the one in the block header. Otherwise, or if it fails, the state is unchanged. For a
 *       streamed snapshot the verifier makes this check: it accepts only the chunks of that state.
 *   <li><b>A6</b> Rejections are permanent: a transaction that {@code objectionTo} or {@code
 *       objectionToPending} has rejected is invalid in every later block.
 *   <li><b>A7</b> {@code committee} and {@code limits} are deterministic functions of the state,
 *       and keep naming the same values until they are in force or the change is canceled. If
 *       payloads are dispersed, they must follow from headers alone.
 * </ul>
 *
 * <p>Only applying a block or restoring a snapshot changes the decided state; building, validating
 * and taking a snapshot do not. If an empty first block changes nothing, {@code validate} must
 * return the genesis's initial state for it.
 *
 * <p>A4 is about blocks. A client or a faulty leader {@linkplain
 * io.hotshot4j.api.HotShotNode#submit can repeat a transaction}, so an application that must not
 * execute it twice needs replay protection in its state, such as a sequence number for each sender.
 *
 * <p>{@code durableState}, {@code durableHeight}, {@code onStart}, {@code build}, {@code validate},
 * {@code validateForVote}, {@code onDecide}, {@code committee}, {@code objectionToPending}, {@code
 * snapshot}, {@code checkSnapshot}, {@code openSnapshot} and {@code restore} are called on the
 * application thread, one at a time; the stages they return may complete on any thread. {@code
 * commit}, {@code effective}, {@code quotaKey}, {@code snapshotVerifier}, {@code objectionTo},
 * {@code unreadyReason} and {@code oldestNeededBlock} are called concurrently. An incomplete {@code
 * onDecide} stage delays only the next {@code onDecide}.
 */
@NullMarked
package io.hotshot4j.api.app;

import org.jspecify.annotations.NullMarked;
