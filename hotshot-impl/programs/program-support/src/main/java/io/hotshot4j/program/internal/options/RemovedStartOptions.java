package io.hotshot4j.program.internal.options;

import io.hotshot4j.program.internal.cli.Removed;
import picocli.CommandLine.Command;

/** Refuses the one-time actions as settings, because a setting would repeat them at each start. */
@Command
@Removed(
    option = "--first-start",
    advice =
        "remove it. A key that the node generates needs nothing. For another key that has never"
            + " signed, run '${bundle:program} mark-new-key' once, before the node's first start")
@Removed(
    option = "--existing-network",
    advice = "remove it, because only a new key can bootstrap a network")
@Removed(
    option = "--rejoin",
    advice = "remove it. To discard the safety record, run '${bundle:program} rejoin' once")
@Removed(
    option = "--force-rejoin",
    advice = "remove it. To force a rejoin, run '${bundle:program} rejoin --force' once")
@Removed(
    option = "--recover-from",
    advice = "remove it. For a joint recovery, run '${bundle:program} recover-from' once")
@Removed(
    option = "--recover-from-backups",
    advice =
        "remove it. To recover from backups, run '${bundle:program} recover-from --backups' once")
@Removed(
    option = "--recover-without",
    advice = "remove it. Name absent members with '${bundle:program} recover-from --without'")
public final class RemovedStartOptions {}
