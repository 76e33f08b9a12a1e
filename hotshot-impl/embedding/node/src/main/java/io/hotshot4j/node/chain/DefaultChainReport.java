package io.hotshot4j.node.chain;

record DefaultChainReport(long first, long last, long bytes) implements ChainReport {}
