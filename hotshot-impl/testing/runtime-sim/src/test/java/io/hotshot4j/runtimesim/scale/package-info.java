/**
 * Simulates hundreds of whole nodes behind one CDN server with a limited link. Each run has one
 * thread. It leaves out the time for computing and for disks, the nodes' own links, the server's
 * memory limit and second connection, DA committees, observers, and members that lie.
 */
@NullMarked
package io.hotshot4j.runtimesim.scale;

import org.jspecify.annotations.NullMarked;
