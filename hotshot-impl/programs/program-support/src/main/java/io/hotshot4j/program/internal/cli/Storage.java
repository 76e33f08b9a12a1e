package io.hotshot4j.program.internal.cli;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The value of {@code --storage}.
 *
 * @param directory the data directory, or empty to keep the state in memory
 */
public record Storage(Optional<Path> directory) {}
