/**
 * An operator who loses disks, up to all of them, and uses only the defaults and the printed
 * advice. The nodes have real data directories. Everything runs in the tasks of one simulation.
 */
@NullMarked
package io.hotshot4j.runtimesim.disks;

import org.jspecify.annotations.NullMarked;
