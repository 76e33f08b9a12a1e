package io.hotshot4j.core.message;

/** Carries transactions or a share of them. The runtime keeps these, so no replica sees them. */
public sealed interface PayloadMessage extends Message
    permits DaProposal, VidShare, TransactionForward {}
