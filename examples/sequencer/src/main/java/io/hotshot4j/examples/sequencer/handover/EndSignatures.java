package io.hotshot4j.examples.sequencer.handover;

import io.hotshot4j.examples.ethereum.FinalizedState;
import io.hotshot4j.support.internal.ethereum.EthereumSignature;
import java.util.List;

/**
 * The verified signatures of a committee on the state at the last block of its epoch.
 *
 * @param complete whether they are a quorum, which contracts accept
 */
public record EndSignatures(
    FinalizedState state, List<EthereumSignature> signatures, boolean complete) {}
