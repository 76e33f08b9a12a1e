package io.hotshot4j.engine;

/** The components that block building and block validation share. */
record Parts(
    EngineApi api,
    ClientState client,
    Follower follower,
    DecidedChain chain,
    Worker worker,
    BlockRules rules,
    Positions positions,
    SlotSchedule pace) {}
