package io.hotshot4j.program.internal.cli;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The value of an option that admits observers.
 *
 * @param file the list of their keys; empty for the value {@code any}, which admits every key
 */
public record Observers(Optional<Path> file) {}
